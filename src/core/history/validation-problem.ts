import type { ExpressionError } from '../edits/expression-error.js';
import type { InitialLeaderProblem } from '../simulation/initial-leader-problem.js';
import type { SimulationSettings } from '../simulation/settings.js';

/** Kinds of values that a path can require. */
export type ExpectedValueKind =
  | 'object'
  | 'list'
  | 'pair'
  | 'text'
  | 'command'
  | 'number'
  | 'whole-number'
  | 'nothing'
  | 'preset'
  | 'capability'
  | 'compatible'
  | 'members'
  | 'client'
  | 'way-to-read'
  | 'action'
  | 'branch'
  | 'node'
  | 'flag'
  | 'mistake'
  | 'agreement'
  | 'node-or-leader'
  // For expectations and lessons
  | 'scenario'
  | 'when'
  | 'claim'
  | 'leader'
  | 'role'
  | 'property'
  | 'amount'
  | 'nodes'
  | 'page-part'
  | 'diagram'
  | 'entry-detail'
  | 'picture-view'
  | 'picture-mark'
  | 'stop-explanation'
  | 'goal'
  // For classes
  | 'class-item'
  | 'lesson'
  | 'logs';

/** Line and column in a text, both counted from 1. */
export interface LineAndColumn {
  readonly line: number;
  readonly column: number;
}

/** Common mistakes in JSON that was written by hand. */
export type JsonSyntaxErrorKind =
  | 'extra-comma'
  | 'missing-comma'
  /** Curly or single quotation marks. */
  | 'quotes'
  /** Punctuation from a Chinese or Japanese keyboard. */
  | 'full-width'
  /** A space character that is invalid in JSON, often pasted from a web page or word processor. */
  | 'space'
  | 'comment'
  /** A line of backticks, copied from Markdown with the file. */
  | 'fence'
  /** The text ends before everything is closed. */
  | 'unfinished';

/**
 * A problem with a file or link. Plain data, so that it can be translated. `path` names the place in the document, such
 * as `branches[1].actions[3].command`. Sizes in bytes.
 */
export type ValidationProblem =
  /** Not a run at all. */
  | { readonly kind: 'not-a-run' }
  | { readonly kind: 'not-a-class' }
  /** The class has no items, or its address names a class that only another tab has. */
  | { readonly kind: 'empty-class' }
  /** The end of a class's link is missing. This many whole items were opened. */
  | { readonly kind: 'cut-class'; readonly items: number }
  /** `current` is the version that a new file should have. */
  | { readonly kind: 'no-version'; readonly current: number }
  | { readonly kind: 'quoted-version' }
  /** Written by a later version in an unknown format. */
  | { readonly kind: 'newer'; readonly version: number }
  /** Not readable at all: a part is missing, or characters have changed. */
  | { readonly kind: 'damaged' }
  /** The text has a JSON syntax error at this line and column. */
  | ({ readonly kind: 'no-json'; readonly mistake?: JsonSyntaxErrorKind } & LineAndColumn)
  | { readonly kind: 'too-large'; readonly most: number }
  /** The browser's storage cannot keep the current run. Nothing was opened. */
  | { readonly kind: 'no-room' }
  /** Deleted classes were dropped from the browser's storage, so that other work could be saved. */
  | { readonly kind: 'made-room' }
  /** The current run can no longer be opened from a file, for the reasons that follow. Nothing was opened. */
  | { readonly kind: 'outgrown' }
  /** A run had become too long to keep, so a reload has opened its last version within the limits. */
  | { readonly kind: 'earlier-version' }
  /** This many saved runs of the browser tab did not open, and are still stored. */
  | { readonly kind: 'set-aside'; readonly count: number }
  | {
      readonly kind: 'wrong';
      readonly path: string;
      readonly expected: ExpectedValueKind;
      /** The known word that was probably meant. */
      readonly nearest?: string;
    }
  /** An edited line of Figure 2 is not a valid expression. */
  | {
      readonly kind: 'line';
      readonly path: string;
      readonly error: ExpressionError;
      readonly nearest: string | null;
    }
  | { readonly kind: 'initial-leader'; readonly path: string; readonly cause: InitialLeaderProblem }
  /** An unknown name; `nearest` is the one that was probably meant. */
  | { readonly kind: 'unknown'; readonly path: string; readonly nearest: string | null }
  | {
      readonly kind: 'out-of-range';
      readonly path: string;
      readonly least: number;
      readonly most: number;
    }
  | {
      readonly kind: 'setting';
      readonly path: string;
      readonly setting: keyof SimulationSettings;
      readonly least: number;
      readonly most: number;
    }
  | {
      readonly kind: 'too-many';
      readonly path: string;
      readonly of: 'items' | 'actions' | 'characters';
      readonly count: number;
      readonly most: number;
    }
  | { readonly kind: 'too-long'; readonly events: number; readonly most: number }
  /** Too many events would have to be played before the opening time. */
  | { readonly kind: 'too-far'; readonly most: number }
  /** A file that should contain a recorded run, but does not. */
  | {
      readonly kind: 'no-trace';
      readonly file: string;
      readonly why:
        | 'empty'
        | 'unknown'
        | 'unidentified'
        | 'packed'
        | 'damaged'
        | 'unanswered'
        | 'crowded';
    }
  | {
      readonly kind: 'too-many-servers';
      readonly count: number;
      readonly most: number;
      /**
       * The number of steps that violate Raft, which is reported although the run cannot be drawn. `line` locates the
       * worst step.
       */
      readonly wrong: number;
      readonly line: number | null;
      /** True if no step is known to be wrong, but the check is incomplete. */
      readonly isUndecided: boolean;
    }
  /** Files that were open before a reload, but could not be kept in the tab. */
  | { readonly kind: 'not-kept'; readonly files: string }
  /** A URL could not be fetched. */
  | { readonly kind: 'not-fetched'; readonly address: string };
