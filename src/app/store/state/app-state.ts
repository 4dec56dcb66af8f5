import type { Branch } from '../../../core/history/run-source.js';
import type { BugName } from '../../../core/edits/bugs.js';
import type { Moment } from '../../../core/history/moment.js';
import type { ClassDocument } from '../../../formats/class-document.js';
import type {
  DecisionOutcome,
  PredictionQuestion,
} from '../../../teaching/explain/predictions/prediction-question.js';
import type { ValidationProblem } from '../../../core/history/validation-problem.js';
import type { LoadWarnings } from '../../../teaching/scenarios/load-warnings.js';
import type { Run } from '../../../core/history/run.js';
import type { NodePerspectiveGetter } from '../../../teaching/explain/knowledge/node-perspective.js';
import type { CausalChain } from '../../../teaching/explain/causes/causal-chain.js';
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { DemonstrationEnd } from '../../../teaching/bug-lab/demonstration-end.js';
import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import type { QuestionName } from '../../../teaching/scenarios/learner-questions.js';
import type { LessonGoalName, ScenarioName } from '../../../teaching/scenarios/scenario-names.js';
import type { EntryDetail } from '../../../teaching/scenarios/picture-needs.js';
import type { GoalTurn } from '../../../teaching/scenarios/goal-turn.js';
import type { LocalizedText } from '../../../teaching/scenarios/localized-text.js';
import type { HighlightTarget } from '../../../teaching/scenarios/highlight-target.js';
import type {
  Highlight,
  DeletionAnnotation,
} from '../../../teaching/annotations/annotation-types.js';
import type { SpanSummary } from '../../../teaching/spans/summarize-span.js';
import type { ScenarioOutline, StoryStop } from '../../../teaching/scenarios/story-items.js';
import type { ClientReply } from '../../../core/server/raft-server.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { Exchange, ExchangeFailure } from '../../../core/simulation/exchange.js';
import type { ComparisonChoice, World } from '../../../core/simulation/world.js';
import type { LogSheet } from '../../../teaching/log-questions/log-sheet.js';
import type { UserActionName } from '../../../i18n/command-labels.js';
import type { Preferences } from './preferences.js';
import type { Playhead } from './playhead.js';
import type { LiveClusterSource } from './live-cluster-source.js';
import type { SavedBranches } from '../../../core/history/mutable-branch.js';
import type { QuietSummary } from '../../../teaching/spans/quiet-summary.js';
import type { Headline } from '../../../i18n/phrases.js';
import type { MomentId, MomentOnBranch } from './moment-id.js';

/** What a comparison is about: a capability's prepared runs, or the open run with a change to its setup. */
export type ComparisonSubject = CapabilityName | ComparisonChoice;

/** The selected element. A message stays selected after its arrival, in its last state. */
export type DiagramSelection =
  /**
   * A node that a number key selected stays selected after an action in its menu. A node that a saved run selected has
   * no menu.
   */
  | { readonly kind: 'node'; readonly id: NodeId; readonly by?: 'key' | 'saved-run' }
  /** The clients beside a node. */
  | { readonly kind: 'clients'; readonly node: NodeId }
  /** The link between two nodes, in both directions. `from` is the first of the two. */
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId }
  /** Once the run has moved, the message is no longer what the diagrams are about. */
  | {
      readonly kind: 'message';
      readonly exchange: Exchange;
      readonly hasEnded: boolean;
      readonly hasRunMoved?: true;
    };

/** The user's last request and its result. */
export interface ClientRequestStatus {
  readonly call: number;
  readonly command: string;
  readonly node: NodeId;
  readonly answer: ClientReply | { readonly failure: ExchangeFailure } | null;
}

/**
 * An interactive mode, such as a lesson or Predict. Its handlers can intercept presses in the diagram, commands and
 * playback.
 */
export type Tool = LessonTool | (ToolHandlers & ToolData & SuspendedTools);

/** The tools that resume when the active tool ends. */
interface SuspendedTools {
  readonly suspendedLesson?: LessonTool;
  readonly suspendedByHand?: Tool;
}

export interface LessonTool extends ToolHandlers {
  readonly name: 'lesson';
  readonly lessonProgress: LessonProgress;
  /** Returns the texts of the step that the picture illustrates now. They never include an answer. */
  readonly shownTexts: (state: AppState) => readonly (LocalizedText | undefined)[];
  /**
   * Returns whether the step is playing, rather than waiting for the learner. Only a teacher's lesson has this
   * function, because a built-in lesson's own text describes what its steps play.
   */
  readonly isStepPlaying?: (state: AppState) => boolean;
  readonly worldAtStepStart?: (() => World) | undefined;
  /** Returns the action that the step waits for. Returns null if there is none, and while Experiment is open. */
  readonly awaitedAction?: (state: AppState) => AwaitedAction | null;
  /** Set while the learner tries the lesson's goal, whose run then replaces the lesson's. */
  readonly goal?: GoalAttempt | undefined;
  /** The goal that the lesson's page is about to open. */
  readonly requestedGoal?: LessonGoalName;
}

/** The action that a lesson's step asks the learner to perform. */
export interface AwaitedAction {
  readonly command: SimulationCommand;
  /** The names of the links that it cuts. */
  readonly cutLinks: readonly string[];
  readonly hasSameEffectAs: (command: SimulationCommand) => boolean;
}

export interface GoalAttempt {
  readonly name: LessonGoalName;
  /** True if the learner acts between messages, so that even a phone must show them. */
  readonly isStepwise: boolean;
  readonly moves: readonly GoalTurn['move'][];
  /** The latest turn, which may still be playing. */
  readonly turn: GoalTurn | null;
  /** The number of the solution's moves that have been shown, or null in the learner's own attempt. */
  readonly solutionMoves: number | null;
}

export interface ToolAction {
  readonly label: string;
  /** Null if the action is possible. */
  readonly whyDisabled: string | null;
  readonly perform: () => void;
}

type ToolData =
  | { readonly name: 'by-hand' }
  | { readonly name: 'members'; readonly isQuiz?: boolean }
  | { readonly name: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly name: 'predict'; readonly prediction: PredictionState };

interface ToolHandlers {
  /** Returns the text of a lesson's step or of a question. It never includes an answer that is still open. */
  readonly headlineAt?: ((state: AppState) => Headline | null) | undefined;
  /** Handles a press on a server, or on its name in the logs. Returns false to let the default action happen. */
  readonly onNodePress?: (id: NodeId) => boolean;
  /** Returns the actions that replace the usual ones in a server's menu. */
  readonly actionsOfServer?: (id: NodeId) => readonly ToolAction[];
  /** Handles a press on a log entry or an empty slot. Returns false to let the default action happen. */
  readonly onEntryPress?: (server: NodeId, index: number) => boolean;
  readonly onMessagePress?: (exchange: Exchange) => void;
  /** True if links are only drawn, and cannot be pressed. */
  readonly ignoresLinks?: boolean;
  /**
   * Decides whether playback pauses for a question about the next event. `moment` is the state just before that event.
   */
  readonly stopAt?: ((moment: Moment) => QuestionPauseTiming) | undefined;
  /** Returns whether playback animates a moment's event before it makes the pause that `stopAt` asks for. */
  readonly endsWith?: (moment: Moment) => boolean;
  /** Returns whether playback goes on if the event after a moment violates a safety property. */
  readonly playsPastViolation?: (before: Moment) => boolean;
  /** Returns what to highlight at a moment, instead of that moment's event. */
  readonly highlightTargetAt?: (moment: Moment) => HighlightTarget | undefined;
  /** The action of a number key; null for the default action. */
  readonly actionForDigit?: (digit: number) => (() => void) | null;
  /** Handles a command from the user. False if the command should be carried out as usual. */
  readonly onCommand?: ((command: SimulationCommand) => boolean) | undefined;
  /** Handles play and a step forward. False if the run should continue as usual. */
  readonly onAdvance?: (how: 'play' | 'step') => boolean;
  /** Handles a step back. False if the run should go back as usual. */
  readonly onStepBack?: () => boolean;
  /** Called after the playhead has jumped, for example by a step back or to another run. */
  readonly onSeek?: () => void;
  /** Called after a command has started a detour. */
  readonly onDetourStart?: () => void;
  /** Continues after the user returned from a detour. */
  readonly onDetourEnd?: () => void;
}

/**
 * The learner's position and answers in a lesson. It is saved in session storage during a detour, so the field names
 * must not change.
 */
export interface LessonProgress {
  /** The number of the step from 0, counted through all runs of the lesson. */
  readonly step: number;
  /** The id of the branch that the lesson plays. On any other branch, the learner is experimenting. */
  readonly path: number;
  /** The index of the chosen answer for each step, or null if the answer was revealed without a choice. */
  readonly said: Readonly<Record<number, number | null>>;
}

/**
 * When playback pauses for a question: before the event to ask, or after the event to show the answer. Null means that
 * it does not pause.
 */
export type QuestionPauseTiming = 'before' | 'after' | null;

/** The last prediction question, and the number of answers and correct ones. */
export interface PredictionState {
  readonly pending: PredictionQuestionState | null;
  readonly answerCount: number;
  readonly correctCount: number;
  /** The questions that were answered correctly in `run`. */
  readonly masteredQuestions: readonly PredictionQuestion[];
  readonly run: Run | null;
}

/** A question with its moment and the user's answer. */
export interface PredictionQuestionState extends MomentOnBranch {
  readonly question: PredictionQuestion;
  /** The user's prediction. It is 'shown' if they revealed the outcome instead, and null while the question is open. */
  readonly answer: DecisionOutcome | 'shown' | null;
}

/** The node whose view of the cluster is shown, and the function that computes this view. */
export interface NodeViewpoint {
  readonly node: NodeId;
  readonly computeView: NodePerspectiveGetter;
}

export type PanelTab = 'story' | 'inspect' | 'votes' | 'roles' | 'rules';

/** A sheet fills the page below the top bar, and pauses the run. */
export type SheetName =
  | 'lessons'
  | 'make'
  | 'class'
  | 'results'
  | 'scenarios'
  | 'break-it'
  | 'connect'
  | 'logs'
  | 'assign'
  | 'exercise'
  | 'setup'
  | 'help';

/** A sequence of lessons and scenarios that a lecturer presents. */
export interface ActiveClass {
  readonly document: ClassDocument;
  /** The URL of the class's file, if it was opened with `?lesson=`. */
  readonly url: string | null;
  /** The index of the current item. */
  readonly at: number;
  /** The URL hash of the class at its current item. */
  readonly hash: string;
  /** The current item's logs as they were planned, or null for any other kind of item. */
  readonly logSheet: LogSheet | null;
  /** The current item's comparison, or null for any other kind of item. */
  readonly comparison: ComparisonSubject | null;
  /**
   * Opens the next or previous class item if a step in this direction would leave the current item. Returns whether
   * the step was handled.
   */
  readonly stepToItem: (direction: 1 | -1) => boolean;
  /** Opens the item at a position, if there is one. */
  readonly openItem: (at: number) => void;
  /** The slide that replaces the headline: a scenario's description, or the class's end. */
  readonly slideAt: (state: AppState) => 'title' | 'end' | null;
}

/** A range of positions on the run's axis. Without events chosen by hand, these are simulated ms. */
export type TimeWindow = readonly [from: number, to: number];

export type MainViewName = 'cluster' | 'replication' | 'space-time';

/** What is drawn beside the main view. Only a stop or a file can put Roles there. */
export type LogViewName = 'logs' | 'values' | 'roles';

/** A note that the sender of a link attached to one moment of a branch. */
export interface SenderNote extends MomentId {
  readonly text: string;
}

/** The position and panel tab to which Exit returns after a detour, which is a branch on which the user experiments. */
export interface DetourStart {
  readonly branch: number;
  readonly playhead: Playhead;
  readonly tab: PanelTab;
}

/** A position in a simulated run, with everything needed to return to it. */
export interface RunPosition {
  readonly run: Run;
  readonly branch: number;
  readonly playhead: Playhead;
  readonly speed: number;
  readonly runDescription: RunDescription | null;
}

/**
 * A saved state of a run and its view, captured when a mode suspends the run or an action changes it. Exit and Undo
 * restore it.
 */
export interface SuspendedRun {
  readonly position: RunPosition;
  readonly state: RunState &
    Pick<
      AppState,
      'playing' | 'wantsToPlay' | 'speed' | 'tab' | 'baseTab' | 'chosenView' | 'logView'
    >;
  readonly branches: SavedBranches;
}

/** An entry of the mode stack: an active mode, and the state to which Exit returns from it. */
export type StackedMode =
  /**
   * A scenario, lesson or other run with a description is open. The mode remains even if an action replaces that run.
   * `returnTo` is null if the user added the description to their own run. In that case, Exit keeps the run open.
   * For a run that was opened during a class, `returnTo` is the class's item.
   */
  | {
      readonly mode: 'content';
      readonly returnTo: SuspendedRun | null;
      readonly isClassItem?: true;
    }
  /** The run shows the effect of changed rules. */
  | ({ readonly mode: 'counterexample'; readonly returnTo: SuspendedRun } & CounterexamplePlan)
  /** The run demonstrates the answer to a question, or replays a trial from Setup's plot. */
  | {
      readonly mode: 'demonstration';
      readonly returnTo: SuspendedRun;
      readonly leftSheet: SheetToReopen;
    }
  | { readonly mode: 'detour'; readonly returnTo: DetourStart }
  | { readonly mode: 'live'; readonly returnTo: SuspendedRun };

/** What a counterexample shows: a known bug, or what the search found for edited rules. A tab stores it for a reload. */
export type CounterexampleSubject =
  | { readonly kind: 'bug'; readonly bug: BugName }
  | { readonly kind: 'violation' }
  | { readonly kind: 'stall'; readonly event: number };

/** Where a counterexample pauses. This is worked out from its subject when the run opens. */
export interface CounterexamplePlan {
  readonly subject: CounterexampleSubject;
  readonly outline?: ScenarioOutline | undefined;
  readonly end?: DemonstrationEnd;
}

/** The sheet that started a demonstration run, and that Exit reopens. */
export interface SheetToReopen {
  readonly sheet: SheetName;
  readonly openQuestion?: QuestionName;
}

export interface UndoableAction {
  readonly name: UserActionName;
  readonly before: SuspendedRun;
  /**
   * The state just before the user undid this action, which Redo restores. It is missing if the action was never
   * undone.
   */
  readonly after?: SuspendedRun;
  /** Reverses and repeats an action that did not edit the run. The run then stays as it is. */
  readonly change?: { readonly undo: () => void; readonly redo: () => void };
}

/** The Undo and Redo stacks. Each of the two commands moves the last action of one stack to the other. */
export interface UndoHistory {
  readonly done: readonly UndoableAction[];
  readonly undone: readonly (UndoableAction & { readonly after: SuspendedRun })[];
}

/**
 * A use of the Make leader action. It covers a branch's events from the user's last action to the election's result.
 */
export interface MakeLeaderAttempt {
  readonly node: NodeId;
  readonly branch: number;
  readonly firstEvent: number;
  readonly resultEvent: number;
}

/** The progress of opening a run, from 0 to 1. */
export interface LoadProgress {
  readonly fraction: number;
}

/**
 * The fields that belong to the open run. They are reset when another run opens, and restored when a suspended run
 * resumes.
 */
export interface RunState {
  /** The description of the run: a scenario, a challenge, a lesson, or from a file; null if there is none. */
  readonly runDescription: RunDescription | null;
  /**
   * The active modes, each with the state to which Exit returns. It is empty in free play. A suspended run keeps its
   * own stack.
   */
  readonly modeStack: readonly StackedMode[];
  /** The opening moment of a scenario, at which its description is the headline. */
  readonly describedMoment: MomentId | null;
  /** The scenarios that the user watched before this one by following the suggestion at each end, oldest first. */
  readonly earlierScenarios: readonly ScenarioName[];
  /**
   * True once the user has asked for the action row and the panel, which scenarios, presenter mode and embeds hide at
   * first.
   */
  readonly areControlsRequested: boolean;
  /** True while a lesson's step shows the actions and the timeline. */
  readonly isExperimentOpen: boolean;
  /** What the user wants the entries to show in Replication, or null. */
  readonly chosenEntries: EntryDetail | null;
  readonly selection: DiagramSelection | null;
  /** The highlighted event and its causes, on any branch. */
  readonly causalChain: CausalChain | null;
  /** The node whose view of the cluster is shown, or null in the normal view. */
  readonly viewpoint: NodeViewpoint | null;
  readonly tool: Tool | null;
  readonly clientRequest: ClientRequestStatus | null;
  /** The visible part of the timeline in ms; null for the whole run. */
  readonly timeWindow: TimeWindow | null;
  /**
   * The length of the run in ms when the user zoomed in, or Infinity without a zoom. The drawings fold nothing after
   * that time, so that the chosen part keeps its scale.
   */
  readonly zoomedAt: number;
  /** The warnings from opening the run, such as ignored fields. They stay until the user dismisses them. */
  readonly loadNotes: LoadWarnings | null;
  readonly senderNote: SenderNote | null;
  /** The end of the run at which a link opened. Playback pauses there once the user has chosen to watch the run. */
  readonly sharedEnd: (MomentId & { readonly pauses: boolean }) | null;
  readonly leaderAttempt: MakeLeaderAttempt | null;
  readonly undoHistory: UndoHistory;
}

export type Recap =
  /** The latest step has crossed a fold. */
  | { readonly kind: 'fold'; readonly skipped: QuietSummary }
  /** The step or the stop names a cycle instead of its next election. */
  | { readonly kind: 'cycle' }
  /** The user paused at a conclusion, and has neither stepped nor acted since. */
  | { readonly kind: 'conclusion' };

/** The content that an iframe's URL has opened. */
export type EmbeddedContent =
  | { readonly kind: 'run'; readonly runDescription: RunDescription | null }
  | { readonly kind: 'sheet'; readonly sheet: SheetName }
  | { readonly kind: 'comparison'; readonly comparison: ComparisonSubject };

export interface AppState extends RunState {
  /** True for a store that is only used to make pictures. Opening a lesson in it does not count as progress. */
  readonly isScratch?: boolean;
  /** The moment that the panels show. The playhead can be a few events ahead. */
  readonly moment: Moment;
  /** What matters in the events that led to a paused playhead. It is null while playing, or if nothing is recent. */
  readonly span: SpanSummary | null;
  /** What a paused page sums up instead of explaining the latest events, or null. */
  readonly recap: Recap | null;
  /** True after a step to the end of the run, if nothing will change there until the user acts. */
  readonly isAtRest: boolean;
  /** The annotations shown at the playhead. Like `lastStop`, they can also change between events. */
  readonly highlight: Highlight | null;
  /** True while playback pauses for the highlight animation. */
  readonly isAnimatingHighlight: boolean;
  /** True while a step is animated. */
  readonly isAnimatingStep: boolean;
  /** True if playback skips the current highlight without showing it. */
  readonly isHighlightSkipped: boolean;
  /** True while playback crosses a fold, or fast-forwards through a scenario's routine events. */
  readonly isFastForwarding: boolean;
  /** The deleted entries that are drawn struck out. */
  readonly struckOutEntries: readonly DeletionAnnotation[];
  /** The branch of the run that is being viewed. It also covers any events that lie ahead of the playhead. */
  readonly branch: Branch;
  /** All branches, as of the last change to their list or names. */
  readonly branches: readonly Branch[];
  /** The view that the user chose, or null. `mainViewOf` returns the view that is shown. */
  readonly chosenView: MainViewName | null;
  /** The user's choice. `logViewOf` returns what is shown, which can also be the author's choice. */
  readonly logView: LogViewName;
  /** True if the logs' cells are wide enough for the newest command. This is only known after rendering. */
  readonly cellsShowCommands: boolean;
  /** The description of a run whose logs and strip did not fit in Replication. This too is only known after rendering. */
  readonly tooLargeForReplication: RunDescription | null;
  readonly playing: boolean;
  /**
   * True from Play until Pause, a step, a stop or a violation. Anything else that pauses the run leaves it true, so that
   * the user's next action plays on.
   */
  readonly wantsToPlay: boolean;
  /** True while the greeting is shown. The visitor's first action ends it. */
  readonly showsGreeting: boolean;
  /** True if the visit began on the home page, which offers the introductory lesson. */
  readonly offersFirstLesson: boolean;
  /**
   * The last scenario stop that the playhead has reached. It cannot be derived from `moment`, since a stop can lie
   * between events.
   */
  readonly lastStop: StoryStop | null;
  /** True while the playhead stands exactly at `lastStop`. */
  readonly isAtStop: boolean;
  /** The comparison that is shown instead of the run, or null. */
  readonly comparison: ComparisonSubject | null;
  /** The last content of the sheet "Ask about any logs"; null until it is first opened. */
  readonly logSheet: LogSheet | null;
  /** The code of the assignment that the exercise sheet shows, as written in the assignment's link. */
  readonly exerciseCode: string;
  /** The frequently asked question that is expanded in the Scenarios sheet, or null. */
  readonly openQuestion: QuestionName | null;
  /** The real processes on the page, or null for a simulated run. */
  readonly liveSource: LiveClusterSource | null;
  /** True if the playhead stays at the latest event of the real nodes. */
  readonly followsLive: boolean;
  /** Simulated ms per real ms. */
  readonly speed: number;
  readonly tab: PanelTab;
  /**
   * The panel tab that the user chose. The visible `tab` can differ temporarily, to show an element's details or an
   * event's causes.
   */
  readonly baseTab: PanelTab;
  readonly sheet: SheetName | null;
  /** True if the user has expanded the panel, which a narrow page otherwise collapses to one line. */
  readonly isPanelExpanded: boolean;
  /**
   * How the page is embedded. It is 'parts' if the URL lists the parts to show, whether or not the page is in an
   * iframe.
   */
  readonly embedding: 'none' | 'frame' | 'parts';
  /** Null outside an iframe, or if the URL names no content. */
  readonly embeddedContent: EmbeddedContent | null;
  readonly presenting: boolean;
  /** What was open when presenter mode began; null if that was the user's own run. */
  readonly beforePresenting: Pick<AppState, 'runDescription' | 'liveSource'> | null;
  /** The lecturer's second window, with controls and notes. */
  readonly presenterWindow: WindowProxy | null;
  readonly activeClass: ActiveClass | null;
  readonly pausedWhileHidden: boolean;
  /** For each open menu that holds the clock, the function that closes it. */
  readonly openMenus: readonly (() => void)[];
  /** The reasons why a link or file could not be opened, until the user closes them. */
  readonly problems: readonly ValidationProblem[];
  /** The progress of a run that takes a while to open. */
  readonly loadProgress: LoadProgress | null;
  /** The addresses with which the Connect sheet opens. */
  readonly attachOffer: string;
  /**
   * The last recording or changed scenario that the user has left. The user's own run is never stored here, because
   * Exit and Undo restore that run.
   */
  readonly previousRun: SuspendedRun | null;
  readonly preferences: Preferences;
}

/** What the latest step skipped, if it crossed a fold. */
export const skippedByStep = ({ recap }: Pick<AppState, 'recap'>): QuietSummary | null =>
  recap?.kind === 'fold' ? recap.skipped : null;

const TOOLS_WITH_TAB = ['by-hand', 'predict', 'members'] as const;

/** The active tool's name, if that tool offers choices in the panel. */
export function activePanelToolName({ tool }: AppState): (typeof TOOLS_WITH_TAB)[number] | null {
  return TOOLS_WITH_TAB.find((name) => name === tool?.name) ?? null;
}

/** The tool of the current lesson, also while another tool takes its place. */
export const lessonToolOf = (tool: Tool | null): LessonTool | undefined =>
  tool?.name === 'lesson' ? tool : tool?.suspendedLesson;

/** The By hand tool, also while another tool takes its place. */
export function byHandToolOf(tool: Tool | null): Tool | undefined {
  if (tool === null || tool.name === 'lesson') return undefined;
  return tool.name === 'by-hand' ? tool : tool.suspendedByHand;
}

export const lessonProgressOf = (tool: Tool | null): LessonProgress | undefined =>
  lessonToolOf(tool)?.lessonProgress;

export const lessonGoalOf = (tool: Tool | null): GoalAttempt | undefined =>
  lessonToolOf(tool)?.goal;

export const predictionStateOf = (tool: Tool | null): PredictionState | undefined =>
  tool?.name === 'predict' ? tool.prediction : undefined;

export const plannedPartitionGroupsOf = (
  tool: Tool | null,
): readonly (readonly NodeId[])[] | undefined =>
  tool?.name === 'partition' ? tool.groups : undefined;
