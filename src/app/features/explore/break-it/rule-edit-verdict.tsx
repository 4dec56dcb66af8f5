import { Play } from 'lucide-react';
import type { BugName } from '../../../../core/edits/bugs.js';
import { rulesOf } from '../../../../core/simulation/world.js';
import {
  counterexampleSearchWords,
  formatIdleEdit,
} from '../../../../i18n/catalogs/counterexample-search.js';
import type { ModelCheckQuery } from '../../../../teaching/model-check/find-counterexample.js';
import { listIdleEditNotes } from '../../../../teaching/model-check/idle-edits.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { openBugRepro, playFromStart } from '../../panels/violations/open-bug-repro.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import { StudentQuestionLinkButton } from './student-question-link-button.js';
import { RuleEditPerformanceBars } from './edit-performance-bars.js';
import { KnownBugDetails, KnownBugSummary } from './known-bug-details.js';
import { ApplyRuleEditsControls, ActiveBugsAndEditsList } from './apply-rule-edits-controls.js';
import {
  searchControllerFor,
  type CounterexampleSearchState,
} from './counterexample-controller.js';
import {
  CounterexampleSearchAnswer,
  CounterexampleSearchDetails,
} from './counterexample-result.js';
import './rule-edit-verdict.css';

interface Props {
  /** The query for the model checker. It is null if no rule is changed, or if a field has an error. */
  readonly question: ModelCheckQuery | null;
  readonly bug: BugName | null;
  readonly search: CounterexampleSearchState | null;
}

/** Says whether the edited rules break Raft. If they do, a button plays a run that shows the failure. */
export function RuleEditVerdict({ question, bug, search }: Props) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  const { showIt } = useBugLabWords();
  const { raftarium } = useApp();
  const enabled = useAppState((state) => state.moment.world.capabilities);
  // A preset can send hints without the capability.
  const hasHints = useAppState((state) => rulesOf(state.moment.world).hintsLogLength());
  const capabilities = hasHints ? [...enabled, 'fast-backup' as const] : enabled;
  const counterexample = search?.broken ?? search?.stall ?? null;
  const isKnownToBreak = counterexample !== null || bug !== null;

  function show(): void {
    raftarium.toggleSheet(null);
    if (counterexample !== null) {
      searchControllerFor(raftarium).openCounterexample();
      playFromStart(raftarium);
    } else if (bug !== null) openBugRepro(raftarium, bug);
  }

  return (
    <section className="rule-verdict column scrolling" aria-label={words.title}>
      <div role="status">
        {bug !== null && counterexample === null ? (
          <KnownBugSummary bug={bug} />
        ) : (
          <CounterexampleSearchAnswer search={search} />
        )}
        {search !== null &&
          listIdleEditNotes(search.question, capabilities).map((note) => (
            <p key={note.line} className="note">
              {formatIdleEdit(note, words)}
            </p>
          ))}
      </div>
      {search !== null && (
        <CounterexampleSearchDetails search={search} isAnswerShown={!isKnownToBreak} />
      )}
      {question !== null && (
        <ApplyRuleEditsControls key={bug} edits={question.edits} bug={bug}>
          {isKnownToBreak && (
            <button type="button" className="primary" onClick={show}>
              <Play size="1em" fill="currentColor" aria-hidden="true" /> {showIt}
            </button>
          )}
        </ApplyRuleEditsControls>
      )}
      <ActiveBugsAndEditsList />
      {bug !== null && <KnownBugDetails bug={bug} />}
      {!isKnownToBreak && search?.costs != null && <RuleEditPerformanceBars costs={search.costs} />}
      {search !== null && (
        <details>
          <summary>{words.whatIsStep}</summary>
          <p className="note">{words.step}</p>
        </details>
      )}
      {question !== null && (
        <footer>
          <StudentQuestionLinkButton question={question} />
        </footer>
      )}
    </section>
  );
}
