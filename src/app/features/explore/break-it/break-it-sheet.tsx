import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import {
  capabilitiesNeededByEdits,
  type LineEdits,
} from '../../../../core/edits/editable-lines.js';
import { mergeCompatibleCapabilities } from '../../../../teaching/bug-lab/add-required-capabilities.js';
import {
  defaultClusterSizesIncluding,
  type ModelCheckQuery,
} from '../../../../teaching/model-check/find-counterexample.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { DiscardDraftButton } from '../../../ui/discard-draft-button.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import {
  SHOWN_RULES_DRAFT_KEY,
  TYPED_RULES_DRAFT_KEY,
} from '../../../store/state/rule-draft-keys.js';
import { KnownBugList } from './known-bug-list.js';
import { ruleDraftOf, lineEditsOfDraft, findKnownBug, type RuleDraft } from './rule-draft.js';
import { RuleEditor } from './rule-editor.js';
import { ruleTopicOfLines } from './rule-topics.js';
import { canReuseSearchFor, searchControllerFor } from './counterexample-controller.js';
import { RuleEditVerdict } from './rule-edit-verdict.js';
import '../../../ui/gallery.css';
import './break-it-sheet.css';

const isSame = (one: RuleDraft | undefined, other: RuleDraft): boolean =>
  JSON.stringify(one) === JSON.stringify(other);

/**
 * The "Break it" screen. It shows the known bugs, Raft's rules as editable fields, and whether the edited rules are
 * safe. A known bug is just a set of such edits.
 */
export function BreakItSheet() {
  const { raftarium } = useApp();
  const controller = searchControllerFor(raftarium);
  const sheet = useRef<HTMLDivElement>(null);
  const [rulesOfRun] = useState(() => ruleDraftOf(raftarium.playhead().moment));
  const [draft = rulesOfRun, setDraft] = usePersistedDraft(SHOWN_RULES_DRAFT_KEY);
  const [typed = {}, setTyped] = usePersistedDraft(TYPED_RULES_DRAFT_KEY);
  const [topic, setTopic] = useState(() => ruleTopicOfLines(Object.keys(draft)));
  const [query = '', setQuery] = usePersistedDraft(textDraftKey('rules.search'));
  const capabilities = useAppState((state) => state.moment.world.capabilities);
  const clusterSize = useAppState((state) => state.moment.world.servers.length);
  const edits = lineEditsOfDraft(draft);
  const bug = edits && findKnownBug(edits);
  const questionAbout = (changed: LineEdits): ModelCheckQuery => ({
    edits: changed,
    capabilities: mergeCompatibleCapabilities(
      capabilitiesNeededByEdits(changed, capabilities),
      capabilities,
    ),
    nodes: defaultClusterSizesIncluding(clusterSize),
  });
  const question = edits && Object.keys(edits).length > 0 ? questionAbout(edits) : null;
  const search = useStore(controller.store, (last) =>
    last && question && canReuseSearchFor(last, question) ? last : null,
  );
  useEffect(() => () => controller.stop(), [controller]);

  const find = (selector: string) => sheet.current?.querySelector<HTMLElement>(selector);
  const reveal = (selector: string) => find(selector)?.scrollIntoView({ block: 'nearest' });

  function change(changed: RuleDraft | undefined): void {
    controller.stop();
    setDraft(isSame(changed, rulesOfRun) ? undefined : changed);
  }

  function show(rules: RuleDraft | undefined): void {
    change(rules);
    const lines = Object.keys(rules ?? rulesOfRun);
    if (lines.length > 0) setTopic(ruleTopicOfLines(lines));
  }

  function pickBug(picked: BugName): void {
    flushSync(() => show(BUG_EDITS[picked]));
    reveal('.rule.edited');
    reveal('.rule-verdict h2');
  }

  function editFreely(): void {
    flushSync(() => {
      if (bug !== null || Object.keys(draft).length === 0) show(typed);
      setQuery('');
    });
    find('.rule textarea')?.focus();
  }

  function findOut(): void {
    if (question !== null) {
      controller.start(question);
      reveal('.rule-verdict');
      return;
    }
    const invalid = Object.entries(draft).find(
      ([name, text]) => !lineEditsOfDraft({ [name]: text }),
    );
    if (invalid !== undefined) flushSync(() => setTopic(ruleTopicOfLines(invalid)));
    find('[aria-invalid="true"]')?.focus();
  }

  return (
    <div className="break-it" ref={sheet}>
      <KnownBugList {...{ query, bug }} onQuery={setQuery} onPick={pickBug} onEdit={editFreely} />
      <RuleEditor
        {...{ draft, topic, query }}
        isAnswered={search !== null || bug !== null}
        onChange={(changed) => {
          change(changed);
          setTyped(changed);
        }}
        onTopic={(picked) => {
          setTopic(picked);
          setQuery('');
        }}
        onFindOut={findOut}
      >
        <DiscardDraftButton
          draft={draft === rulesOfRun ? undefined : draft}
          kept={Object.keys(typed).length === 0 || isSame(typed, draft) ? undefined : typed}
          onChange={(rules) => {
            show(rules);
            if (isSame(typed, draft) || Object.keys(typed).length === 0) setTyped(rules);
          }}
        />
      </RuleEditor>
      <RuleEditVerdict {...{ question, bug, search }} />
    </div>
  );
}
