import type { StoreApi } from 'zustand/vanilla';
import type { Branch, RunSource } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';
import type { Run } from '../../../core/history/run.js';
import { updateSelectionAfterEvent, messageSelectionAt } from '../state/update-selection.js';
import { pausesForAnimations } from './visible-highlight.js';
import { HighlightFinder } from './highlight-finder.js';
import { PlaybackPacer } from './playback-pacer.js';
import {
  pausedPlayhead,
  peekAtEvent,
  type BranchHistory,
  type MomentSource,
  type Playhead,
} from '../state/playhead.js';
import { createRunState } from '../state/run-state.js';
import { animatedPlayhead, type StepAnimation } from '../state/step-animation.js';
import {
  activeStops,
  sharesMoment,
  type StopsOwner,
  currentStop,
  explainsEvents,
  nextStop,
  playheadPositionAmongStops,
} from './scenario-stops.js';
import { explainedAsStep, type BranchHistoryWithStops } from './step-targets.js';
import { logViewOf, showsReplication } from '../modes/authored-picture.js';
import type { StepSize } from '../state/preferences.js';
import { ScenarioStopPausePolicy, type ScenarioStopOptions } from './stop-policy.js';
import { skippedByStep, type AppState, type Recap, type SuspendedRun } from '../state/app-state.js';
import { showsConclusion } from './conclusion.js';
import { createDrawnStore, type DrawnStore } from './drawn-store.js';
import { foldsOf, quietFoldsOf } from './folds.js';
import { isAtRest } from '../../../core/history/quiet-future.js';
import { isAtNews } from '../../../core/history/activity.js';
import { namesCycle } from '../../../teaching/headline/cycle-subject.js';
import { BranchPlaces } from './branch-places.js';

/**
 * What the page is waiting for, in real ms: the user to read a stop, the throttled panels, or a step's animation. In the
 * last two cases, `drawn` is shown instead of the playhead. The playhead itself holds the waits that a clip shares, which
 * are those for a highlight and for a new headline.
 */
type Wait =
  | { readonly kind: 'stop'; remainingMs: number }
  | { readonly kind: 'panels'; readonly drawn: Playhead }
  | {
      readonly kind: 'step';
      readonly drawn: Playhead;
      readonly step: StepAnimation;
      readonly elapsedMs: number;
    };

const CYCLE: Recap = { kind: 'cycle' };
const CONCLUSION: Recap = { kind: 'conclusion' };

/**
 * The open run and the position in it. Every move of the playhead goes through this class, which publishes it to the
 * store.
 *
 * A move ends every wait, such as a stop's reading time or a step's animation. An action must therefore start its wait
 * after it sets the playhead, and must not keep a timer of its own.
 */
export class PlayheadController {
  readonly store: StoreApi<AppState>;
  readonly drawnStore: DrawnStore;
  /** The page's own run with all its branches. */
  run: Run;
  /** The visible run, or the real processes shown instead of it. */
  source: RunSource;
  branch: Branch;
  #playhead: Playhead;
  #wait: Wait | null = null;
  /** The stop that was shown last. A move to a moment with several stops shows the nearest, unless it names one. */
  #shownStopNumber = 0;
  readonly moments: MomentSource = {
    nextAt: (moment) => this.source.nextAt(this.branch.id, moment),
    next: (moment) => this.source.next(this.branch.id, moment),
  };
  readonly past: BranchHistory = {
    atTime: (time) => this.source.atTime(this.branch.id, time),
    first: () => this.source.at(this.branch.id, 0),
    at: (events) => peekAtEvent(this.source, this.branch.id, events, this.past.peek),
    peek: (moment) => this.peek(moment),
  };
  readonly #highlightFinder = new HighlightFinder(this.past);
  readonly pacer = new PlaybackPacer(
    { ...this.past, nextAt: this.moments.nextAt },
    this.#highlightFinder,
    (state) => this.stopPolicy.comingStop(state),
    (state) => (this.stopPolicy.isPlayedByProgram || state.followsLive ? [] : foldsOf(state)),
  );
  readonly branchPlaces = new BranchPlaces();
  readonly stopPolicy: ScenarioStopPausePolicy;
  #unpublishedMoments: Moment[] = [];
  /** The step that a stop explains, for each playhead at such a stop. It keeps the published span's identity. */
  readonly #stepAtStop = new WeakMap<Playhead, Playhead>();

  constructor(store: StoreApi<AppState>, run: Run, stopOptions: ScenarioStopOptions) {
    const { moment, branch } = store.getState();
    this.store = store;
    this.stopPolicy = new ScenarioStopPausePolicy(stopOptions);
    this.run = run;
    this.source = run;
    this.branch = branch;
    this.#playhead = { moment, time: moment.world.time };
    this.drawnStore = createDrawnStore(store, () => ({
      moment: this.visiblePlayhead.moment,
      branch: this.latestBranch,
    }));
  }

  get playhead(): Playhead {
    return this.#playhead;
  }

  /** Moves the playhead. Every wait belongs to one position of the playhead, so this resets them all. */
  set playhead(playhead: Playhead) {
    this.#playhead = playhead;
    this.#wait = null;
  }

  /**
   * The playhead at which frames are drawn. It lags behind the real playhead while panel updates are throttled, so that
   * diagrams and panels agree. During a step's animation, it moves towards the real playhead.
   */
  get visiblePlayhead(): Playhead {
    return this.#wait === null || this.#wait.kind === 'stop' ? this.#playhead : this.#wait.drawn;
  }

  /** Keeps the run paused after the user's next action. Only Pause, a step, a stop and a violation call this. */
  stayPaused(): void {
    if (this.store.getState().wantsToPlay) this.store.setState({ wantsToPlay: false });
  }

  /** Pauses playback, and keeps it paused after the user's next action. */
  pauseUntilPlay(isByUser = false): void {
    this.pause(isByUser);
    this.stayPaused();
  }

  /** Continues a simulated run if the user still wants it to play. */
  resume(): void {
    const { playing, wantsToPlay } = this.store.getState();
    if (wantsToPlay && !playing && this.source === this.run) this.startPlaying();
  }

  /** Sets the run playing, and clears what only a paused run shows. */
  startPlaying(): void {
    this.store.setState({
      playing: true,
      wantsToPlay: true,
      span: null,
      recap: null,
      pausedWhileHidden: false,
    });
  }

  get isLingering(): boolean {
    return this.#wait?.kind === 'stop' && this.#wait.remainingMs > 0;
  }

  linger(realMs: number): void {
    this.#wait = { kind: 'stop', remainingMs: realMs };
  }

  /** Keeps drawing an earlier playhead until the panels catch up. */
  waitForPanels(drawn: Playhead): void {
    this.#wait = { kind: 'panels', drawn };
  }

  /** Draws a step as it looks after some real ms, or publishes its result if the animation is over. */
  animateStep(step: StepAnimation, elapsedMs: number): void {
    if (elapsedMs >= step.durationMs) return this.publish();
    const [earlier, drawn] = [this.visiblePlayhead, animatedPlayhead(step, elapsedMs)];
    this.#wait = { kind: 'step', drawn, step, elapsedMs };
    if (drawn.moment !== earlier.moment) this.drawnStore.refresh();
  }

  /** Lets real time pass at a stop or in a step's animation. `Infinity` skips the rest. */
  advanceWait(realMs: number): void {
    const wait = this.#wait;
    if (wait?.kind === 'stop') wait.remainingMs -= realMs;
    else if (wait?.kind === 'step') this.animateStep(wait.step, wait.elapsedMs + realMs);
  }

  /** The current branch, including events that are not published yet. */
  get latestBranch(): Branch {
    return this.source.branch(this.branch.id);
  }

  /** The latest possible time of the playhead: the present for real processes, or the end of a recorded run. */
  get maxTime(): number {
    return this.store.getState().liveSource?.latestTime() ?? this.run.endTimeOf(this.branch.id);
  }

  /** The moment that follows, without moving there. */
  peek(moment: Moment): Moment {
    return this.source === this.run
      ? this.run.peek(this.branch.id, moment)
      : this.moments.next(moment);
  }

  /** Returns the current branch, with everything else that decides where its steps end. */
  steppedBranch(state: AppState, stepSize: StepSize): BranchHistoryWithStops {
    const branch = this.latestBranch;
    return {
      ...this.past,
      // Ignore scenario stops while a tool such as Predict is active, because their headlines are hidden then.
      stops: state.tool === null ? activeStops(state) : [],
      folds: quietFoldsOf({ ...state, branch }),
      tip: branch.tip,
      stepSize,
      showsRecords: showsReplication(state),
      showsValues: logViewOf(state) === 'values' && !showsReplication(state),
    };
  }

  /** Explains a playhead at a stop as the round that ends there, whatever step size the viewer has chosen. */
  #explainStopAsStep(playhead: Playhead, state: AppState): Playhead {
    const { moment, time } = playhead;
    const step =
      this.#stepAtStop.get(playhead) ??
      explainedAsStep(
        { moment, time, spanLength: 1 },
        { ...this.steppedBranch(state, 'round'), showsValues: false },
      );
    this.#stepAtStop.set(playhead, step);
    return step;
  }

  /** Returns the state that pausing at a playhead would publish. */
  previewAt(playhead: Playhead): AppState {
    const state = { ...this.store.getState(), playing: false, showsGreeting: false };
    const stopPosition = this.#stopPositionAt(playhead);
    return { ...state, ...this.#position(state, stopPosition, playhead), moment: playhead.moment };
  }

  /** Queues an event for the next `publish`. Returns false if it violates a safety property. */
  recordMoment(moment: Moment, before: Moment): boolean {
    this.#unpublishedMoments.push(moment);
    const state = this.store.getState();
    // Fast playback shows few of its events, so annotating each one would be wasted.
    if (!state.playing || pausesForAnimations(state))
      this.#highlightFinder.addEvent(before, moment);
    return moment.safety.violations.length <= before.safety.violations.length;
  }

  /** Shows the moment of the playhead in the panels. The diagrams catch up too, which ends a step's animation. */
  publish(): void {
    if (this.#wait?.kind !== 'stop') this.#wait = null;
    this.branchPlaces.visit(this.source, this.branch.id, this.playhead);
    const { selection, clientRequest, moment, branch } = this.store.getState();
    if (moment === this.playhead.moment && branch.id === this.branch.id) {
      this.#publishChanges(this.#position());
      return;
    }
    this.branch = this.latestBranch;
    const updated = this.#unpublishedMoments.reduce(updateSelectionAfterEvent, {
      selection,
      clientRequest,
    });
    this.#unpublishedMoments = [];
    this.store.setState({
      ...updated,
      ...this.#position(),
      moment: this.playhead.moment,
      branch: this.branch,
    });
  }

  /**
   * Publishes at once if the playhead has left a stop or finished a highlight animation. Both happen without an event.
   */
  publishStop(): void {
    if (this.#changesState(this.#stopPosition())) this.publish();
  }

  #publishChanges(fields: Partial<AppState>): void {
    if (this.#changesState(fields)) this.store.setState(fields);
  }

  #changesState(fields: Partial<AppState>): boolean {
    const state = this.store.getState();
    return Object.entries(fields).some(([name, value]) => value !== state[name as keyof AppState]);
  }

  /** Everything in the state that depends on the playhead's time. */
  #position(
    {
      runDescription,
      modeStack,
      playing,
    }: StopsOwner & Pick<AppState, 'playing'> = this.store.getState(),
    position = this.#stopPosition({ runDescription, modeStack }),
    playhead = this.playhead,
  ) {
    const about = position.isAtStop
      ? position.lastStop?.about
      : this.store.getState().tool?.highlightTargetAt?.(playhead.moment);
    const saved = currentStop({ ...this.store.getState(), ...position })?.explains;
    const mayNameCycle = position.isAtStop
      ? saved === 'result'
      : !playing && this.#isFreeStep(playhead);
    const isAtCycle = mayNameCycle && namesCycle(playhead.moment, this.past);
    // A stop that names a cycle is saved as a result, and has the picture of its step.
    const explains = isAtCycle && position.isAtStop ? 'step' : saved;
    const keepsConclusion =
      !playing &&
      (explains === undefined
        ? playhead.isPausedByUser === true && showsConclusion(playhead.moment)
        : explains === 'result');
    const now = { ...this.store.getState(), ...position };
    const coming = about ?? nextStop(now)?.about;
    const explained =
      explains === 'step'
        ? this.#explainStopAsStep(playhead, { ...now, runDescription, branch: this.branch })
        : playhead;
    const highlightState = this.#highlightFinder.highlightStateAt(explained, about, {
      ...now,
      isHurried: playing && !pausesForAnimations(now),
      comingEventAt: coming && 'event' in coming ? coming.event : undefined,
      isAtStop: position.isAtStop && explains === undefined,
      isAtEventStop: explains === 'event',
      playing: !explainsEvents(explains) && (playing || keepsConclusion),
    });
    const state = {
      ...this.store.getState(),
      runDescription,
      modeStack,
      branch: this.branch,
      ...position,
      ...highlightState,
    };
    return {
      ...position,
      ...highlightState,
      recap:
        this.#foldRecapOf(playhead) ?? (isAtCycle ? CYCLE : keepsConclusion ? CONCLUSION : null),
      isAtRest: !playing && this.#hasSteppedToRest(playhead),
      isAnimatingStep: false,
      isHighlightSkipped: this.pacer.isHighlightSkipped(state),
      isFastForwarding: this.pacer.isFastForwarding(state, playhead),
    };
  }

  /** Returns the published recap if it is about the same fold, so that nothing renders again. */
  #foldRecapOf({ skipped }: Playhead): Recap | null {
    const state = this.store.getState();
    if (skipped === undefined) return null;
    return skippedByStep(state) === skipped ? state.recap : { kind: 'fold', skipped };
  }

  /** True after a step that may sum up the run. Every event and a tool such as Predict explain single events instead. */
  #isFreeStep({ spanLength, skipped }: Playhead): boolean {
    const { tool, preferences } = this.store.getState();
    return (
      spanLength !== undefined && !skipped && tool === null && preferences.stepSize !== 'event'
    );
  }

  /** True if a step has led to the end of a simulated run without finding news, and none will ever come. */
  #hasSteppedToRest({ moment, spanLength }: Playhead): boolean {
    return (
      spanLength !== undefined &&
      this.source === this.run &&
      this.maxTime === Infinity &&
      moment.world.events === this.branch.tip.world.events &&
      !isAtNews(moment) &&
      isAtRest(moment)
    );
  }

  /** Returns the playhead's position among the stops. If several share its moment, the playhead notes which one is shown. */
  #stopPosition(owner: StopsOwner = this.store.getState()) {
    const position = this.#stopPositionAt(this.playhead, owner);
    const { lastStop, isAtStop } = position;
    if (isAtStop && lastStop !== null) this.#shownStopNumber = lastStop.number;
    // Without any stop, the number is kept, because a class adds its stops after the run has opened.
    if (lastStop !== null) {
      const isShared = isAtStop && sharesMoment(owner, lastStop);
      const stopNumber = isShared ? lastStop.number : undefined;
      if (stopNumber !== this.#playhead.stopNumber)
        this.#playhead = { ...this.#playhead, stopNumber };
    }
    return position;
  }

  #stopPositionAt(
    playhead: Playhead,
    { runDescription, modeStack }: StopsOwner = this.store.getState(),
  ) {
    const { liveSource } = this.store.getState();
    const position = playheadPositionAmongStops(
      { runDescription, modeStack, branch: this.branch, liveSource },
      playhead,
      () => this.moments.nextAt(playhead.moment),
      playhead.stopNumber ?? this.#shownStopNumber,
    );
    return { ...position, isAnimatingHighlight: playhead.highlightProgress !== undefined };
  }

  publishBranches(): void {
    this.branch = this.latestBranch;
    this.store.setState({ branch: this.branch, branches: this.source.branches });
  }

  /** Moves the playhead and pauses. The selection is updated for that moment. */
  moveTo(playhead: Playhead): void {
    this.playhead = pausedPlayhead(playhead);
    this.#unpublishedMoments = [];
    const { selection } = this.store.getState();
    this.store.setState({
      playing: false,
      showsGreeting: false,
      followsLive: false,
      pausedWhileHidden: false,
      clientRequest: null,
      selection:
        selection?.kind === 'message' ? messageSelectionAt(playhead.moment, selection) : selection,
    });
    this.publish();
    this.store.getState().tool?.onSeek?.();
  }

  /** Pauses right after an event of this branch, and explains that event. Throws a RangeError if it does not exist. */
  goToEvent(events: number): void {
    const moment = this.source.at(this.branch.id, events);
    this.moveTo({ moment, time: moment.world.time, spanLength: 1 });
  }

  /** Pauses playback. If the user pauses it, the headline keeps its conclusion. */
  pause(isByUser = false): void {
    const playhead = pausedPlayhead(this.playhead);
    this.playhead = isByUser ? { ...playhead, isPausedByUser: true } : playhead;
    this.store.setState({ playing: false, followsLive: false, pausedWhileHidden: false });
    this.publish();
  }

  /** Shows another run. Any `RunState` fields that `state` omits are reset to their defaults. */
  open(
    source: RunSource,
    branchId: number,
    playhead: Playhead,
    state: Partial<SuspendedRun['state']>,
  ): void {
    this.source = source;
    this.#shownStopNumber = 0;
    this.branch = source.branch(branchId);
    this.playhead = pausedPlayhead(playhead);
    this.#unpublishedMoments = [];
    this.branchPlaces.leave(source, branchId, playhead);
    this.store.setState({
      ...createRunState(),
      ...state,
      ...this.#position({
        runDescription: state.runDescription ?? null,
        modeStack: state.modeStack ?? [],
        playing: state.playing ?? this.store.getState().playing,
      }),
      moment: playhead.moment,
      branch: this.branch,
      branches: source.branches,
      comparison: null,
      showsGreeting: false,
      loadProgress: null,
    });
    this.store.getState().tool?.onSeek?.();
  }
}
