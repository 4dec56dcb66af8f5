import { deepEqual } from 'fast-equals';
import { ArrowLeft } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { type EditableLineName, type LineEdits } from '../../../../core/edits/editable-lines.js';
import {
  defaultClusterSizesIncluding,
  type ModelCheckQuery,
} from '../../../../teaching/model-check/find-counterexample.js';
import { capabilitiesToSearch } from '../../../../teaching/model-check/searched-capabilities.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { DiscardDraftButton } from '../../../ui/discard-draft-button.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import {
  SHOWN_RULES_DRAFT_KEY,
  TYPED_RULES_DRAFT_KEY,
} from '../../../store/state/rule-draft-keys.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import { lineEditsOfDraft, findKnownBug, type RuleDraft } from './rule-draft.js';
import { RuleEditor } from './rule-editor.js';
import { ruleTopicOfLines } from './rule-topics.js';
import { canReuseSearchFor, searchControllerFor } from './counterexample-controller.js';
import { RuleEditVerdict } from './rule-edit-verdict.js';

interface Props {
  readonly rulesOfRun: RuleDraft;
  /** The line to start with. By default, the topic of the edited lines is shown. */
  readonly line: EditableLineName | null;
  readonly onBack: () => void;
}

/** Shows Raft's rules as editable fields, and whether the edited rules are safe. A known bug is a set of such edits. */
export function RuleWorkbench({ rulesOfRun, line, onBack }: Props) {
  const words = useBugLabWords();
  const { raftarium } = useApp();
  const controller = searchControllerFor(raftarium);
  const sheet = useRef<HTMLDivElement>(null);
  const [draft = rulesOfRun, setDraft] = usePersistedDraft(SHOWN_RULES_DRAFT_KEY);
  const [typed = {}, setTyped] = usePersistedDraft(TYPED_RULES_DRAFT_KEY);
  const [topic, setTopic] = useState(() => ruleTopicOfLines(line ? [line] : Object.keys(draft)));
  const capabilities = useAppState((state) => state.moment.world.capabilities);
  const clusterSize = useAppState((state) => state.moment.world.servers.length);
  const edits = lineEditsOfDraft(draft);
  const bug = edits && findKnownBug(edits);
  // The order stays while the user types, even if the edits stop being a known bug.
  const [isVerdictFirst] = useState(bug !== null);
  const questionAbout = (changed: LineEdits): ModelCheckQuery => ({
    edits: changed,
    capabilities: capabilitiesToSearch(changed, capabilities),
    nodes: defaultClusterSizesIncluding(clusterSize),
  });
  const question = edits && Object.keys(edits).length > 0 ? questionAbout(edits) : null;
  const search = useStore(controller.store, (last) =>
    last && question && canReuseSearchFor(last, question) ? last : null,
  );
  useEffect(() => () => controller.stop(), [controller]);
  useEffect(() => revealEditedRule(sheet.current), []);

  const find = (selector: string) => sheet.current?.querySelector<HTMLElement>(selector);

  function change(changed: RuleDraft | undefined): void {
    controller.stop();
    setDraft(deepEqual(changed, rulesOfRun) ? undefined : changed);
  }

  function show(rules: RuleDraft | undefined): void {
    change(rules);
    const lines = Object.keys(rules ?? rulesOfRun);
    if (lines.length > 0) setTopic(ruleTopicOfLines(lines));
  }

  function findOut(): void {
    if (question !== null) {
      controller.start(question);
      find('.rule-verdict')?.scrollIntoView({ block: 'nearest' });
      return;
    }
    const invalid = Object.entries(draft).find(
      ([name, text]) => !lineEditsOfDraft({ [name]: text }),
    );
    if (invalid !== undefined) flushSync(() => setTopic(ruleTopicOfLines(invalid)));
    find('[aria-invalid="true"]')?.focus();
  }

  const verdict = <RuleEditVerdict {...{ question, bug, search }} />;
  return (
    <div className="rule-workbench" ref={sheet} tabIndex={-1}>
      <button type="button" className="plain" onClick={onBack}>
        <ArrowLeft size="1em" aria-hidden="true" /> {words.list}
      </button>
      {isVerdictFirst && verdict}
      <RuleEditor
        {...{ draft, topic }}
        title={bug === null ? words.title : words.ruleOfBug}
        isAnswered={search !== null || bug !== null}
        onChange={(changed) => {
          change(changed);
          setTyped(changed);
        }}
        onTopic={setTopic}
        onFindOut={findOut}
      >
        {(bug === null || !isVerdictFirst) && (
          <DiscardDraftButton
            draft={draft === rulesOfRun ? undefined : draft}
            kept={Object.keys(typed).length === 0 || deepEqual(typed, draft) ? undefined : typed}
            onChange={(rules) => {
              show(rules);
              if (deepEqual(typed, draft) || Object.keys(typed).length === 0) setTyped(rules);
            }}
          />
        )}
      </RuleEditor>
      {!isVerdictFirst && verdict}
    </div>
  );
}

/** Scrolls the list of rules to the edited one. The sheet itself stays, so that a phone shows the verdict first. */
function revealEditedRule(workbench: HTMLElement | null): void {
  const [list, rule] = ['.rules', '.rule.edited'].map((name) => workbench?.querySelector(name));
  if (list && rule)
    list.scrollBy(
      0,
      rule.getBoundingClientRect().top - list.getBoundingClientRect().top - list.clientHeight / 3,
    );
}
