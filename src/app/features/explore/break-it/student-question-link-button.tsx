import { useCallback, useEffect, useState } from 'react';
import { RUN_FILE_DEFAULTS } from '../../../../core/history/run-validators.js';
import { Run } from '../../../../core/history/run.js';
import { initialMembersOf } from '../../../../core/simulation/initial-members.js';
import { counterexampleSearchWords } from '../../../../i18n/catalogs/counterexample-search.js';
import type { ModelCheckQuery } from '../../../../teaching/model-check/find-counterexample.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { CopyableTextField } from '../../../ui/copy-field.js';
import { LocalLinkNote } from '../../../ui/local-link-note.js';
import { MenuButton } from '../../../ui/menu.js';
import { createRunLink } from '../../../urls/create-run-link.js';

interface Props {
  readonly question: ModelCheckQuery;
}

export function StudentQuestionLinkButton({ question }: Props) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  return (
    <MenuButton label={words.ask} button={words.ask}>
      {() => <QuestionLink question={question} />}
    </MenuButton>
  );
}

/** A link for students: it opens with the changed rules and no search result. */
function QuestionLink({ question: { edits, capabilities } }: Props) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  const { raftarium } = useApp();
  const [link, setLink] = useState('');
  const [copied, setCopied] = useState('');
  const updateLink = useCallback(() => {
    const { world } = raftarium.playhead().moment;
    const origin = { seed: 1, nodes: world.servers.length, capabilities, edits };
    const run = new Run({ ...origin, ...initialMembersOf(world) }).toData();
    return createRunLink({ run, view: RUN_FILE_DEFAULTS.view }).then((newLink) => {
      setLink(newLink ?? '');
      return newLink;
    });
  }, [capabilities, edits, raftarium]);
  useEffect(() => void updateLink(), [updateLink]);
  return (
    <div className="question-link stack">
      <p>{words.askNote}</p>
      <CopyableTextField
        label={words.link}
        value={link}
        getLatest={updateLink}
        onCopied={setCopied}
      >
        {words.copy}
      </CopyableTextField>
      <LocalLinkNote link={link} />
      <p role="status">{copied !== '' && copied === link && words.copied}</p>
    </div>
  );
}
