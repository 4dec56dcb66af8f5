import { ArrowRight, Undo2 } from 'lucide-react';
import { useId, useState } from 'react';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { useBlurOnLeave } from '../../../ui/use-blur-on-leave.js';
import { DiscardDraftButton } from '../../../ui/discard-draft-button.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { describeSetupDraft } from './describe-setup-draft.js';
import { LeaderFailoverTimePlot } from './new-leader-times.js';
import { useClusterSetupWords } from './number-field.js';
import { RaftVariantFields } from './raft-variant-fields.js';
import { ServerCountAndVoterFields } from './server-count-and-voter-fields.js';
import {
  isSameSetup,
  SETUP_DRAFT_KEY,
  setupDraftOf,
  runOriginOfDraft,
  settingsToApply,
  draftOverComparison,
  type SetupDraft,
} from './setup-draft.js';
import { TimingFields } from './timing-fields.js';
import { useComparisonOffer } from './use-comparison-offer.js';
import { repeatableRunOf } from '../../../store/modes/comparison-mode.js';
import { isFreePlay } from '../../../store/modes/mode-stack.js';
import { openLastVisitRun, readLastVisitRun } from '../../../store/runs/last-visit-run.js';
import { withInitialLogs } from '../../../store/state/setup-of.js';
import './cluster-setup.css';

/** The Setup form, which edits a draft of the cluster's size, timing and Raft variant. */
export function ClusterSetupForm() {
  const words = useClusterSetupWords();
  const capabilityTexts = useLocalizedCatalog(capabilityWords);
  const { raftarium } = useApp();
  const hasPreviousRun = useAppState(({ previousRun }) => previousRun !== null);
  const isEmbedded = useAppState(({ embedding }) => embedding !== 'none');
  const [lastVisitRun] = useState(() => (isEmbedded ? null : readLastVisitRun()));
  const isOwnRun = useAppState(isFreePlay);
  const [world] = useState(() => raftarium.playhead().moment.world);
  const [before] = useState(() => setupDraftOf(world));
  // Over a comparison, Setup starts from the compared setup, so that the user can adjust it.
  const [initial] = useState(() =>
    draftOverComparison(before, raftarium.store.getState().comparison),
  );
  const [draft = initial, setDraft] = usePersistedDraft(SETUP_DRAFT_KEY);
  useBlurOnLeave();
  function onChange(changes: Partial<SetupDraft>): void {
    const changed = { ...draft, ...changes };
    setDraft(isSameSetup(initial, changed) ? undefined : changed);
  }
  const settings = settingsToApply(before, draft);
  const repeatable = useAppState(repeatableRunOf);
  const offer = useComparisonOffer(before, draft);
  const draftNote = {
    own: words.compareNote,
    scenario: words.compareScenarioNote,
    none: words.draftNote,
  }[repeatable ?? 'none'];
  const obstacleId = useId();
  // The black button keeps the user's run if it can.
  const suggested = settings !== null ? 'apply' : offer?.obstacle === null ? 'compare' : 'start';
  const withLogs = isOwnRun
    ? withInitialLogs(runOriginOfDraft(draft), raftarium.run().origin)
    : null;
  const closeAnd = (act: () => void) => () => {
    // This closes Setup, and any comparison behind it.
    raftarium.setComparison(null);
    act();
  };
  const confirmWith = (act: () => void) =>
    closeAnd(() => {
      act();
      setDraft(undefined);
    });
  return (
    <div className="setup">
      <header className="row spread">
        <div aria-live="polite">
          <h1 className="section-title">{describeSetupDraft(draft, words, capabilityTexts)}</h1>
          <p className="muted">{settings === null ? draftNote : words.applyNote}</p>
          {offer?.obstacle && (
            <p className="muted" id={obstacleId}>
              {capabilityTexts.obstacles[offer.obstacle]}
            </p>
          )}
        </div>
        <div className="row">
          <DiscardDraftButton draft={draft === initial ? undefined : draft} onChange={setDraft} />
          {hasPreviousRun && settings === null && (
            <button type="button" onClick={closeAnd(() => raftarium.returnToPreviousRun())}>
              <Undo2 size="1.1em" aria-hidden="true" /> {words.previous}
            </button>
          )}
          {lastVisitRun !== null && settings === null && (
            <button
              type="button"
              onClick={closeAnd(() => void openLastVisitRun(raftarium, lastVisitRun))}
            >
              <Undo2 size="1.1em" aria-hidden="true" /> {words.lastVisit}
            </button>
          )}
          {offer !== null && (
            <button
              type="button"
              className={suggested === 'compare' ? 'primary' : undefined}
              disabled={offer.obstacle !== null}
              aria-describedby={obstacleId}
              title={offer.obstacle ? capabilityTexts.obstacles[offer.obstacle] : undefined}
              onClick={confirmWith(() => raftarium.setComparison(offer.change))}
            >
              {repeatable === 'scenario'
                ? words.compareWithScenario
                : capabilityTexts.compareWithMyRun}
            </button>
          )}
          {settings !== null && (
            <button
              type="button"
              className="primary"
              data-acts
              onClick={confirmWith(() => raftarium.dispatch({ do: 'configure', settings }))}
            >
              {words.apply}
            </button>
          )}
          {withLogs !== null && (
            <button
              type="button"
              onClick={confirmWith(() => {
                raftarium.startNewRun(withLogs);
                raftarium.seekBy(0);
              })}
            >
              {words.startWithLogs}
            </button>
          )}
          <button
            type="button"
            className={suggested === 'start' ? 'primary' : undefined}
            onClick={confirmWith(() => raftarium.startNewRun(runOriginOfDraft(draft)))}
          >
            {words.start} <ArrowRight size="1.1em" aria-hidden="true" />
          </button>
        </div>
      </header>
      <ServerCountAndVoterFields draft={draft} onChange={onChange} />
      <TimingFields draft={draft} onChange={onChange}>
        <LeaderFailoverTimePlot draft={draft} world={world} />
      </TimingFields>
      <RaftVariantFields draft={draft} onChange={onChange} />
    </div>
  );
}
