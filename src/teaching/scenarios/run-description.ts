import type { RunWithSavedView } from '../../core/history/run-file-json.js';
import type { RunPoint } from '../../core/history/run-point.js';
import type { ScenarioOutline } from './story-items.js';
import type { BuiltInTraceName } from './built-in-trace-loaders.js';
import type { Expectation } from './expectation.js';
import type { LessonEnding } from './lesson-ending.js';
import type { LessonStep } from './lesson-steps.js';
import type { LocalizedText } from './localized-text.js';
import type { ScenarioName } from './scenario-names.js';
import type { ScenarioStopFields } from './scenario-stops.js';

/** A run's title, description, expectations and stops. A null or missing field is taken from the library's scenario of this name. */
export interface RunDescription extends ScenarioStopFields {
  readonly name: ScenarioName | null;
  /** The name of a recording that comes with the page. */
  readonly recording?: BuiltInTraceName;
  /** Returns the most serious finding at an event of a recording's first branch, or null. It is not saved. */
  readonly findingAt?: (event: number) => RecordingFinding | null;
  readonly title: LocalizedText | null;
  /** The headline at the start. Default: the title. */
  readonly headline?: LocalizedText;
  /** Hint for viewers. */
  readonly watch: LocalizedText | null;
  readonly expect: readonly Expectation[] | null;
  /** The stops that the page shows. They are worked out when the run opens, and are not saved. */
  readonly outline?: ScenarioOutline;
  /** True if the run has a built-in scenario's name, but other content. It is worked out when the run opens, and is not saved. */
  readonly isChangedCopy?: true;
  /** Set if a planned class has made up this description: the run's own description, which is saved instead. */
  readonly savedAs?: RunDescription | null;
  /** Stops that have only a letter. */
  readonly marks?: LetteredStopTimes;
  /** The lesson that uses this run. */
  readonly lesson?: Lesson;
  /** The task, if this is a challenge that someone has written. Its goals are the expectations. */
  readonly challenge?: CustomChallenge;
  /** The author's version label, which submitted results contain. */
  readonly version?: string;
}

/** A step in which a recorded server broke a rule. */
export interface RecordingFinding {
  /** Names the server, its action and the deciding values. */
  readonly text: LocalizedText;
  /** The broken rule, with its sections of the paper. */
  readonly rule: LocalizedText;
}

/** Returns the description that belongs in a run's link or file. */
export const descriptionToSave = (description: RunDescription | null): RunDescription | null =>
  description?.savedAs === undefined ? description : description.savedAs;

/** A challenge from a file. */
export interface CustomChallenge {
  readonly goal: LocalizedText;
  readonly hint: LocalizedText | null;
  /** The fewest steps known to solve it. */
  readonly fewest: number | null;
  /** The time in ms at which it opens. */
  readonly from: number;
}

/** Times in ms or points of a run, each with a letter as in the paper's figures. */
export type LetteredStopTimes = Readonly<Record<string, number | RunPoint>>;

/** One or more runs with steps. */
export interface Lesson {
  /** Identifies progress and results even if the title changes; null if the file has none. */
  readonly name: string | null;
  /** The code of the edition without ids that the editor turned into this lesson. Its answers apply here. */
  readonly corrects?: string;
  readonly parts: readonly LessonPart[];
  /** The index in `parts` of the run currently shown. */
  readonly part: number;
  /** True for a test, which gives no feedback. */
  readonly test: boolean;
  readonly ending?: LessonEnding;
}

/** A run of a lesson, before anyone has acted in it. */
export interface LessonPart extends RunWithSavedView {
  readonly from: number;
  /** The number of the last event to play at the time `from`. Default: all events of that millisecond. */
  readonly fromEvents?: number | undefined;
  readonly steps: readonly LessonStep[];
  readonly expect: readonly Expectation[];
  readonly marks: LetteredStopTimes | undefined;
}

/** A lesson's ending is one more step, so that it is reached, left and saved like any other. */
export const ENDING_STEP: LessonStep = {};

/** Lists the steps of all runs of a lesson, in order, and then its ending. */
export const stepsOfLesson = ({ parts, ending }: Lesson): readonly LessonStep[] => [
  ...parts.flatMap((part) => part.steps),
  ...(ending === undefined ? [] : [ENDING_STEP]),
];
