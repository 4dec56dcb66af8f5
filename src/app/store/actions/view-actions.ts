import { hasChallengeGoal } from '../../../teaching/scenarios/challenge-names.js';
import type { StoreApi } from 'zustand/vanilla';
import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import type { ValidationProblem } from '../../../core/history/validation-problem.js';
import type { PictureStyle } from '../../../teaching/scenarios/picture-needs.js';
import type { LoadWarnings } from '../../../teaching/scenarios/load-warnings.js';
import type { CausalChain } from '../../../teaching/explain/causes/causal-chain.js';
import { findMode, isFreePlay, withMode } from '../modes/mode-stack.js';
import type { Preferences } from '../state/preferences.js';
import { panelVisibilityOf } from '../modes/story-layout.js';
import type {
  LogViewName,
  ActiveClass,
  NodeViewpoint,
  LoadProgress,
  DiagramSelection,
  SheetName,
  AppState,
  PanelTab,
  MainViewName,
  TimeWindow,
} from '../state/app-state.js';
import {
  DIAGRAMS_BY_VIEW,
  logViewOf,
  mainViewOf,
  showsReplication,
} from '../modes/authored-picture.js';
import { isAtMoment, momentIdOf } from '../state/moment-id.js';

export function visibleSenderNote(state: AppState): string | null {
  const { senderNote } = state;
  return senderNote !== null && isAtMoment(state, senderNote) ? senderNote.text : null;
}

export const visibleQuestion = ({ sheet, openQuestion }: AppState): AppState['openQuestion'] =>
  sheet === 'scenarios' ? openQuestion : null;

export type ViewActions = ReturnType<typeof createViewActions>;

/** Changes the view of a run, but never the run or the position in it. */
export function createViewActions(
  { getState: get, setState: set }: StoreApi<AppState>,
  endTime: () => number,
) {
  return {
    /** Shows a part of the run on the timeline; null shows all of it. */
    setTimeWindow(timeWindow: TimeWindow | null): void {
      set(({ zoomedAt }) => ({
        timeWindow,
        zoomedAt: timeWindow === null ? Infinity : Math.min(zoomedAt, endTime()),
      }));
    },

    setRunDescription(runDescription: RunDescription): void {
      const { modeStack } = get();
      const entry = findMode(modeStack, 'content') ?? { mode: 'content', returnTo: null };
      // A recording keeps its findings under any description.
      const findingAt = get().runDescription?.findingAt;
      set({
        runDescription: findingAt ? { ...runDescription, findingAt } : runDescription,
        modeStack: withMode(modeStack, entry),
        lastStop: null,
        isAtStop: false,
      });
    },

    /** Makes the scenario's description the headline of the visible moment. */
    showDescription(): void {
      set({ describedMoment: momentIdOf(get()) });
    },

    /** Sets the scenarios that led to the open one. Opening a run clears this list. */
    setEarlierScenarios(earlierScenarios: AppState['earlierScenarios']): void {
      set({ earlierScenarios });
    },

    /** Shows a comparison instead of the run, which does not advance meanwhile. Pass null to return to the run. */
    setComparison(comparison: AppState['comparison']): void {
      set({ comparison, sheet: null });
    },

    /** Switches the main view. Leaving the space-time diagram resets the zoom, which it shares with the timeline. */
    showView(view: MainViewName): void {
      const [before, { timeWindow }] = [mainViewOf(get()), get()];
      // Replication starts with the whole width.
      if (view === 'replication' && !showsReplication(get())) this.hideControls();
      set({
        chosenView: view,
        logView: view === 'replication' ? 'logs' : logViewOf(get()),
        timeWindow: before === 'space-time' && view !== before ? null : timeWindow,
      });
    },

    /** Leaves Space-time, in which servers and messages cannot be picked for a tool. */
    showViewForTools(): void {
      if (mainViewOf(get()) === 'space-time') this.showView('cluster');
    },

    chooseEntries(chosenEntries: AppState['chosenEntries']): void {
      set({ chosenEntries });
    },

    /** Draws the run as a saved one asks. An embed with `parts` keeps its main view. */
    showPicture({ view, entries }: PictureStyle): void {
      if (view !== undefined && view !== 'text') {
        const { main, log } = DIAGRAMS_BY_VIEW[view];
        if (get().embedding !== 'parts') this.showView(main);
        this.showLogView(log);
      }
      if (entries !== undefined) this.chooseEntries(entries);
    },

    showLogView(logView: LogViewName): void {
      set({ logView });
      // Logs is also the default, so only a chosen main view makes it override the author's Values or Roles.
      if (logViewOf(get()) !== logView) set({ chosenView: mainViewOf(get()) });
    },

    /** Shows why something could not be opened. An empty list clears the message. */
    showProblems(problems: readonly ValidationProblem[]): void {
      set({ problems });
    },

    /** Shows notes on the run that was opened; null once the user has closed them. */
    setLoadNotes(loadNotes: LoadWarnings | null): void {
      set({ loadNotes });
    },

    /** Shows the progress of a run that is being opened; null if there is none, or to cancel it. */
    setLoadProgress(loadProgress: LoadProgress | null): void {
      if (get().loadProgress !== loadProgress) set({ loadProgress });
    },

    /** Opens the Connect sheet with some addresses of real nodes. */
    offerToAttach(attachOffer: string): void {
      set({ attachOffer, sheet: 'connect' });
    },

    /** Adds a note to the visible moment; null removes it. */
    setSenderNote(text: string | null): void {
      set({ senderNote: text ? { text, ...momentIdOf(get()) } : null });
    },

    /** Sets the selection. If one node's view is shown, selecting another node switches to that node's view. */
    select(selection: DiagramSelection | null): void {
      const { viewpoint } = get();
      set({ selection });
      if (viewpoint !== null && selection?.kind === 'node') {
        set({ viewpoint: { ...viewpoint, node: selection.id } });
      }
    },

    /**
     * Selects an element and opens its details in Inspect. If a challenge's card is showing, a node's details open only
     * on the second click. In presenter mode, it only selects, because the details would take space from the cluster.
     */
    inspect(selection: DiagramSelection): void {
      const { tab, runDescription, presenting, selection: before } = get();
      this.select(selection);
      set({ causalChain: null });
      if (presenting) return;
      const idBefore = before?.kind === 'node' ? before.id : null;
      const isFirstPress = selection.kind === 'node' && selection.id !== idBefore;
      const showsChallenge =
        tab === 'story' && runDescription !== null && hasChallengeGoal(runDescription);
      if (!isFirstPress || !showsChallenge) this.openTemporaryTab('inspect');
    },

    /**
     * Opens a panel tab without changing `baseTab`, so that the panel can switch back later. In presenter mode, the
     * switch is permanent, unless the panel is needed for something like a challenge.
     */
    openTemporaryTab(tab: PanelTab): void {
      const stays = get().presenting && panelVisibilityOf(get(), false) !== 'fixed';
      set({ tab, sheet: null, areControlsRequested: true, ...(stays && { baseTab: tab }) });
    },

    selectTab(tab: PanelTab): void {
      if (tab !== 'story') set({ areControlsRequested: true });
      set({ tab, baseTab: tab, sheet: null });
    },

    /** Opens a sheet, or closes it if it is open already. Null closes any sheet. */
    toggleSheet(sheet: SheetName | null): void {
      set({ sheet: get().sheet === sheet ? null : sheet, isPanelExpanded: false });
    },

    /** Opens the Scenarios sheet with a question's answer expanded. Pass null to expand no answer. */
    showQuestion(openQuestion: AppState['openQuestion']): void {
      set({ openQuestion, sheet: 'scenarios', isPanelExpanded: false });
    },

    /** Shows the hidden panel. It opens on Inspect if something is selected, or in presenter mode. */
    showControls(): void {
      const { selection, presenting, tab } = get();
      this.openTemporaryTab(selection === null && !presenting ? tab : 'inspect');
    },

    /** Hides the panel, and clears the selection and the highlighted causes. */
    hideControls(): void {
      set({
        areControlsRequested: false,
        isPanelExpanded: false,
        selection: null,
        causalChain: null,
        tab: 'story',
        baseTab: 'story',
      });
    },

    setExperimentOpen(isExperimentOpen: boolean): void {
      set({ isExperimentOpen });
    },

    setEmbedding(embedding: AppState['embedding']): void {
      set({ embedding });
    },

    /** Records what is open now as the content that the author of a frame chose. */
    markEmbeddedContent(): void {
      const { runDescription, sheet, comparison } = get();
      if (sheet !== null) set({ embeddedContent: { kind: 'sheet', sheet } });
      else if (comparison !== null) set({ embeddedContent: { kind: 'comparison', comparison } });
      else set({ embeddedContent: { kind: 'run', runDescription } });
    },

    setPanelExpanded(isPanelExpanded: boolean): void {
      set({ isPanelExpanded });
    },

    /** Turns presenter mode on or off: large text, the cluster with the log or the lesson, and no selection. */
    setPresenting(presenting: boolean): void {
      // Close any sheet except "Ask about any logs", which is the only sheet meant for a class to see.
      const sheet = get().sheet === 'logs' ? 'logs' : null;
      const { runDescription, liveSource } = get();
      const beforePresenting =
        presenting && !isFreePlay(get()) ? { runDescription, liveSource } : null;
      set({ presenting, sheet, ...(presenting !== get().presenting && { beforePresenting }) });
      if (!presenting) {
        get().presenterWindow?.close();
        set({ presenterWindow: null });
        return;
      }
      set({ selection: null, tab: 'story', baseTab: 'story', areControlsRequested: false });
    },

    /** Stores the lecturer's popup window. Pass null once it is closed. */
    setPresenterWindow(presenterWindow: AppState['presenterWindow']): void {
      set({ presenterWindow });
    },

    startClass(activeClass: ActiveClass): void {
      set({ activeClass });
    },

    /** Closes any sheet or temporary tab in presenter mode, so that it does not hide the next event or task. */
    restoreTabIfPresenting(): void {
      const { presenting, baseTab } = get();
      if (presenting) this.selectTab(baseTab);
    },

    /** Highlights an event and its causes. The highlight ends when the run moves on. */
    highlightCauses(causalChain: CausalChain | null): void {
      set({ causalChain });
    },

    /** Shows the cluster as one node sees it; null returns to the full view. */
    setViewpoint(viewpoint: NodeViewpoint | null): void {
      set({ viewpoint });
    },

    updatePreferences(changed: Partial<Preferences>): void {
      set({ preferences: { ...get().preferences, ...changed } });
    },
  };
}
