import type { Branch } from '../../core/history/run-source.js';
import type { Moment } from '../../core/history/moment.js';
import type { Outcome, Question } from '../../teaching/explain/question.js';
import type { Problem } from '../../core/history/schema.js';
import type { Notes } from '../../teaching/scenarios/notes.js';
import type { Run } from '../../core/history/run.js';
import type { See } from '../../teaching/explain/node-view.js';
import type { Trail } from '../../teaching/explain/causal-chain.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Subject } from '../../teaching/scenarios/document.js';
import type { ClientReply } from '../../core/server/server.js';
import type { Command } from '../../core/simulation/command.js';
import type { Exchange, Failure } from '../../core/simulation/exchange.js';
import type { Preferences } from './preferences.js';
import type { Playhead } from './playback.js';
import type { Watched } from './live-source.js';

/** The selected element. A message stays selected after its arrival, in its last state. */
export type Selection =
  | { readonly kind: 'node'; readonly id: NodeId }
  /** A link in both directions, with its first node first. */
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'message'; readonly exchange: Exchange; readonly over: boolean };

/** The user's last request and its result. */
export interface Asked {
  readonly call: number;
  readonly command: string;
  readonly node: NodeId;
  readonly answer: ClientReply | { readonly failure: Failure } | null;
}

/** A tool changes what a press in the diagram does. */
export type Tool = LessonTool | (ToolHandlers & ToolData & { readonly over?: LessonTool });

export interface LessonTool extends ToolHandlers {
  readonly name: 'lesson';
  readonly taking: Taking;
}

type ToolData =
  | { readonly name: 'cut' | 'by-hand' | 'members' }
  | { readonly name: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly name: 'predict'; readonly predicting: Predicting };

interface ToolHandlers {
  readonly node?: (id: NodeId) => void;
  readonly message?: (exchange: Exchange) => void;
  readonly link?: (from: NodeId, to: NodeId) => void;
  /** Decides whether the run stops for a question about the event after a moment. */
  readonly stopAt?: ((moment: Moment) => Stop) | undefined;
  /** The action of a number key; null for the default action. */
  readonly choice?: (digit: number) => (() => void) | null;
  /** Handles a command from the user. False if the command should be carried out as usual. */
  readonly command?: ((command: Command) => boolean) | undefined;
  /** Handles play and a step forward. False if the run should continue as usual. */
  readonly goOn?: (how: 'play' | 'step') => boolean;
  /** Handles a step back. False if the run should go back as usual. */
  readonly goBack?: () => boolean;
  /** Continues after the user returned from a detour. */
  readonly comeBack?: () => void;
}

/** Saved in session storage during a detour, so the field names must not change. */
export interface Taking {
  /** The number of the step from 0, counted through all runs of the lesson. */
  readonly step: number;
  /** The branch of the lesson. On any other branch, the learner is trying something. */
  readonly path: number;
  /** The chosen answer for each step; null if the answer was shown. */
  readonly said: Readonly<Record<number, number | null>>;
}

/** Stops before an event to ask about it, or after it to show the answer. Null for no question. */
export type Stop = 'before' | 'after' | null;

/** The last prediction question, and the number of answers and correct ones. */
export interface Predicting {
  readonly turn: Turn | null;
  readonly answers: number;
  readonly right: number;
  /**
   * Questions answered correctly for one node, which are not repeated for the others in this run. The keys come from
   * `sameQuestion`.
   */
  readonly known: readonly string[];
  readonly run: Run | null;
}

/** A question with its moment and the user's answer. */
export interface Turn {
  readonly question: Question;
  readonly at: Moment;
  /** Null while the question is open. */
  readonly said: Outcome | 'shown' | null;
}

/** The node whose view of the cluster is shown, and the function that computes this view. */
export interface Lens {
  readonly node: NodeId;
  readonly see: See;
}

/** The open tab. With `log`, the panel is closed, since it can take the log's place. */
export type Tab = 'log' | 'subject' | 'tool' | 'state' | 'causes' | 'votes' | 'events' | 'code';

/** The open sheet with settings or actions. It replaces the panel or the log. */
export type Sheet =
  | 'scenarios'
  | 'lessons'
  | 'make'
  | 'run'
  | 'share'
  | 'act'
  | 'time'
  | 'menu'
  | 'class';

/** A sequence of lessons and scenarios that a lecturer presents. */
export interface Lecture {
  /** The names of its items, in order. */
  readonly items: readonly string[];
  /** The position of the current one, from 0. */
  readonly at: number;
  /** Opens the next or previous item if a step leads there. Returns whether it does. */
  readonly turn: (direction: 1 | -1) => boolean;
  /** Opens the item at a position, if there is one. */
  readonly open: (at: number) => void;
  /**
   * The slide that replaces the headline: a scenario's title at its start, its takeaway at its end, or the end of the
   * lecture.
   */
  readonly signAt: (state: State) => 'title' | 'point' | 'end' | null;
}

export type Above = 'help' | 'lab' | 'challenges';

/** In simulated ms. */
export type Window = readonly [from: number, to: number];

export type View = 'cluster' | 'space-time' | 'fold';

/** A note that the sender of a link attached to one moment of a branch. */
export interface Remark {
  readonly text: string;
  readonly branch: number;
  readonly events: number;
}

/** The moment and the tab at which a command started a detour on another branch. */
export interface Left {
  readonly branch: number;
  readonly playhead: Playhead;
  readonly tab: Tab;
}

/** A position in a simulated run, with everything needed to return to it. */
export interface Place {
  readonly run: Run;
  readonly branch: number;
  readonly playhead: Playhead;
  readonly speed: number;
  readonly subject: Subject | null;
  /** Null unless the position is on a detour. */
  readonly left: Left | null;
}

/** From 0 to 1. */
export interface Opening {
  readonly share: number;
}

export interface State {
  /** The moment that the panels show. The playhead can be a few events ahead. */
  readonly moment: Moment;
  /** The current branch up to its end. It contains the moment. */
  readonly branch: Branch;
  /** The description of the run: a scenario, a challenge, a lesson, or from a file; null if there is none. */
  readonly subject: Subject | null;
  /** All branches, as of the last change to their list or names. */
  readonly branches: readonly Branch[];
  /** The visible part of the timeline in ms; null for the whole run. */
  readonly window: Window | null;
  /** The cluster, the space-time diagram, or the logs beside their values. */
  readonly view: View;
  readonly playing: boolean;
  /** The visitor's first action ends the greeting. */
  readonly greets: boolean;
  /** The real processes on the page, or null for a simulated run. */
  readonly watched: Watched | null;
  /** True if the playhead stays at the latest event of the real nodes. */
  readonly follows: boolean;
  /** Simulated ms per real ms. */
  readonly speed: number;
  readonly selection: Selection | null;
  readonly tool: Tool | null;
  readonly tab: Tab;
  /**
   * The tab that the user chose. `tab` differs while it temporarily shows an element's details or an event's causes.
   */
  readonly beneath: Tab;
  readonly sheet: Sheet | null;
  /** True if the open panel or sheet also covers the cluster, on a narrow page. */
  readonly tall: boolean;
  readonly above: Above | null;
  readonly presenting: boolean;
  /** The lecturer's second window, with controls and notes. */
  readonly desk: WindowProxy | null;
  readonly lecture: Lecture | null;
  /** The highlighted event and its causes, on any branch. */
  readonly explained: Trail | null;
  /** Null unless the cluster is shown as one node sees it. */
  readonly lens: Lens | null;
  readonly asked: Asked | null;
  readonly stoppedUnseen: boolean;
  /** The reasons why a link or file could not be opened, until the user closes them. */
  readonly problems: readonly Problem[];
  /** Notes on the opened run, until the user closes them. */
  readonly notes: Notes | null;
  /** The progress of a run that takes a while to open. */
  readonly opening: Opening | null;
  /** Addresses of real nodes offered for attaching; null if there is no offer. */
  readonly offered: string | null;
  readonly remark: Remark | null;
  /** Null if there is no detour to return from. */
  readonly left: Left | null;
  /** Kept for undo. */
  readonly deleted: Branch | null;
  readonly before: Place | null;
  readonly preferences: Preferences;
}

const CHOOSING = ['by-hand', 'predict', 'members'] as const;

/** The active tool's name, if that tool has a tab in the panel. */
export function choosingOf({ tool }: State): (typeof CHOOSING)[number] | null {
  return CHOOSING.find((name) => name === tool?.name) ?? null;
}

/** The visible tab. It falls back to the log if its content is gone. */
export function tabOf(state: State): Tab {
  const { tab, subject } = state;
  const isGone =
    (tab === 'tool' && choosingOf(state) === null) || (tab === 'subject' && subject === null);
  return isGone ? 'log' : tab;
}

/** The tool of the current lesson, also while another tool takes its place. */
export const lessonToolOf = (tool: Tool | null): LessonTool | undefined =>
  tool?.name === 'lesson' ? tool : tool?.over;

export const lessonProgressOf = (tool: Tool | null): Taking | undefined =>
  lessonToolOf(tool)?.taking;

export const predictionOf = (tool: Tool | null): Predicting | undefined =>
  tool?.name === 'predict' ? tool.predicting : undefined;

export const plannedGroupsOf = (tool: Tool | null): readonly (readonly NodeId[])[] | undefined =>
  tool?.name === 'partition' ? tool.groups : undefined;
