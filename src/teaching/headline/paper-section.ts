import { PAPER_SECTION_BY_RULE } from '../../core/raft/facts.js';
import { conclusionOf } from '../episodes/episode-types.js';
import type { HeadlineSubject } from './subject.js';

/** The section for each conclusion. Unlisted kinds cite §5.2 (elections), unless they name their own rule. */
const SECTIONS: Readonly<Partial<Record<ReturnType<typeof conclusionOf>['kind'], string | null>>> =
  {
    'took-over': '§5.4',
    'still-leads': '§5.3',
    repairing: '§5.3',
    'committed-write': '§5.3',
    committing: '§5.3',
    'stuck-write': '§5.3',
    'stuck-read': '§5.3',
    replicating: '§5.3',
    withheld: '§5.4.2',
    reconfigured: '§6',
    'served-read': '§8',
    'no-majority': null,
  };

/** Returns the section of the paper that is cited after a subject's reason, such as "§5.3" for a commit. */
export function paperSectionOf(subject: HeadlineSubject): string | null {
  if (subject.kind === 'read') return '§8';
  if (subject.kind === 'event' || subject.kind === 'decision') {
    const fact = subject.event.mainFact;
    return 'rule' in fact ? PAPER_SECTION_BY_RULE[fact.rule] : null;
  }
  if (subject.kind !== 'conclusion') return null;
  const conclusion = conclusionOf(subject.episode);
  if ('rule' in conclusion) return PAPER_SECTION_BY_RULE[conclusion.rule];
  const section = SECTIONS[conclusion.kind];
  return section === undefined ? '§5.2' : section;
}
