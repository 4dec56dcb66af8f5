import recordingFormat from '../../../../../docs/reference/recordings.md?raw';
import guide from '../../../../../docs/your-own-run.md?raw';

/** The downloadable guides, by file name. They end up in one folder, so their links to each other are rewritten. */
export const RAFT_IMPLEMENTER_GUIDES = {
  'your-own-run.md': guide.replaceAll('](reference/recordings.md', '](recordings.md'),
  'recordings.md': recordingFormat.replaceAll('](../your-own-run.md', '](your-own-run.md'),
};
