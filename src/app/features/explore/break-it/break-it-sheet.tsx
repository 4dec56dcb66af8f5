import { deepEqual } from 'fast-equals';
import { useEffect, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import { EDITABLE_LINES, type EditableLineName } from '../../../../core/edits/editable-lines.js';
import { BUG_GROUPS, type BugGroupName } from '../../../../teaching/bug-lab/repros.js';
import { hasChallengeGoal } from '../../../../teaching/scenarios/challenge-names.js';
import { findMode } from '../../../store/modes/mode-stack.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import {
  RULE_EDITOR_OPEN_DRAFT_KEY,
  SHOWN_RULES_DRAFT_KEY,
  TYPED_RULES_DRAFT_KEY,
} from '../../../store/state/rule-draft-keys.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp } from '../../../ui/app-context.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { loadLesson } from '../../course/lesson/lazy.js';
import {
  listedChallenges,
  type ChallengeGroupName,
} from '../../course/scenarios/challenge-groups.js';
import { loadBestChallengeScores } from '../../course/scenarios/challenge-scores.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import { Card } from '../gallery/card.js';
import { GalleryFrame, type CardSection } from '../gallery/gallery-frame.js';
import { BugCard, ChallengeCard } from './break-it-cards.js';
import { findBugs, findChallenges, findRules } from './find-bugs-and-rules.js';
import { findKnownBug, ruleDraftOf, type RuleDraft } from './rule-draft.js';
import { RuleWorkbench } from './rule-workbench.js';
import './break-it-sheet.css';

const BUG_GROUP_NAMES = Object.keys(BUG_GROUPS) as BugGroupName[];

/** The "Break it" screen: cards for the challenges and the known bugs, which lead on to Raft's editable rules. */
export function BreakItSheet() {
  const { raftarium } = useApp();
  const words = useBugLabWords();
  const [rulesOfRun] = useState(() => ruleDraftOf(raftarium.playhead().moment));
  const [draft = rulesOfRun, setDraft] = usePersistedDraft(SHOWN_RULES_DRAFT_KEY);
  const [typed = {}] = usePersistedDraft(TYPED_RULES_DRAFT_KEY);
  const [opensOnRules] = useState(() => hasRulesToShow(raftarium, draft));
  const [showsRules = opensOnRules, setShowsRules] = usePersistedDraft(RULE_EDITOR_OPEN_DRAFT_KEY);
  const [line, setLine] = useState<EditableLineName | null>(null);
  const [query = '', setQuery] = usePersistedDraft(textDraftKey('rules.search'));
  useEffect(() => () => forgetChoice(raftarium), [raftarium]);
  const bug = findKnownBug(draft);

  function openRules(rules: RuleDraft, firstLine: EditableLineName | null = null): void {
    const sheet = document.activeElement?.closest('.break-it');
    flushSync(() => {
      setDraft(deepEqual(rules, rulesOfRun) ? undefined : rules);
      setLine(firstLine);
      setShowsRules(true);
    });
    sheet?.querySelector<HTMLElement>('.rule-workbench')?.focus();
    sheet?.querySelector('.rule-workbench')?.scrollIntoView({ block: 'start' });
  }

  function showCards(text: string): void {
    setQuery(text);
    setShowsRules(false);
  }

  const ownRules = bug !== null || Object.keys(draft).length === 0 ? typed : draft;
  const bugCard = (name: BugName) => (
    <BugCard key={name} bug={name} onDetails={() => openRules(BUG_EDITS[name])} />
  );
  const notes: Readonly<Partial<Record<string, string>>> = words.notes;
  const section = (name: keyof typeof words.sections, cards: ReactNode): CardSection => ({
    name,
    title: words.sections[name],
    note: notes[name],
    content: <ul className="cards">{cards}</ul>,
  });
  const bugs = (group: BugGroupName) => section(group, BUG_GROUPS[group].map(bugCard));
  const challenges = (group: ChallengeGroupName) =>
    section(
      group,
      listedChallenges(group, loadBestChallengeScores()).map((name) => (
        <ChallengeCard key={name} name={name} />
      )),
    );
  const openQuestions = async () =>
    (await loadLesson()).openLessonByName(raftarium, 'edit-figure-2');

  function renderResults(all: ReactNode): ReactNode {
    const found = [
      ...findBugs(query).map(bugCard),
      ...findChallenges(query).map((name) => <ChallengeCard key={name} name={name} />),
      ...findRules(query).map((name) => (
        <Card key={name} title={words.editRule} onClick={() => openRules(ownRules, name)}>
          <code lang="en" translate="no">
            {EDITABLE_LINES[name].label} {EDITABLE_LINES[name].text}
          </code>
        </Card>
      )),
    ];
    return (
      <>
        <p className="result-count subheading" role="status">
          {words.count(found.length)}
        </p>
        {found.length === 0 ? all : <ul className="cards">{found}</ul>}
      </>
    );
  }

  const details = {
    name: BUG_GROUP_NAMES.find((name) => BUG_GROUPS[name].some((one) => one === bug)) ?? 'own',
    content: <RuleWorkbench {...{ rulesOfRun, line }} onBack={() => setShowsRules(false)} />,
  };
  return (
    <GalleryFrame
      className="break-it"
      labels={{ index: words.list, search: words.search, placeholder: words.search }}
      sections={[
        challenges('easy'),
        bugs('first'),
        section(
          'own',
          <>
            <Card title={words.editFreely} onClick={() => openRules(ownRules)}>
              <span>{words.editFreelyNote}</span>
            </Card>
            <Card title={words.questions} onClick={() => void openQuestions()}>
              <span>{words.questionsNote}</span>
            </Card>
          </>,
        ),
        challenges('harder'),
        challenges('withBug'),
        ...BUG_GROUP_NAMES.filter((name) => name !== 'first').map(bugs),
      ]}
      query={query}
      onQuery={showCards}
      renderResults={query.trim() === '' ? undefined : renderResults}
      details={showsRules ? details : undefined}
    />
  );
}

/** The sheet opens on changed rules, unless the user comes from a challenge to choose another. */
function hasRulesToShow({ store }: Raftarium, draft: RuleDraft): boolean {
  const { runDescription } = store.getState();
  return Object.keys(draft).length > 0 && !(runDescription && hasChallengeGoal(runDescription));
}

/** Lets the closed sheet open on its cards again. Typed rules are kept, and so is a bug that is being shown. */
function forgetChoice({ store, drafts }: Raftarium): void {
  const { sheet, modeStack } = store.getState();
  if (sheet === 'break-it') return;
  drafts.write(RULE_EDITOR_OPEN_DRAFT_KEY, undefined);
  const isBug = findKnownBug(drafts.read(SHOWN_RULES_DRAFT_KEY) ?? {}) !== null;
  if (isBug && findMode(modeStack, 'counterexample') === undefined)
    drafts.write(SHOWN_RULES_DRAFT_KEY, undefined);
}
