import { TASK_KINDS, type TaskKind } from './exercise-task.js';

/** The cluster sizes for exercises. Seven logs are tedious to solve by hand and slow for the solver to refute. */
export const SERVER_COUNTS = [3, 5] as const;
export const TASKS_PER_KIND_OPTIONS = [1, 2, 3] as const;

/** Generator versions. A link must always give a student the same logs, so any change in output needs a new version. */
const GENERATOR_VERSIONS = [1, 2, 3] as const;
export const LATEST_GENERATOR_VERSION = 3;

/** The teacher's choices, which are the same for the whole class. */
export interface Assignment {
  readonly kinds: readonly TaskKind[];
  readonly servers: number;
  readonly tasksPerKind: number;
  /** Random letters and digits, so that a student gets new logs in each assignment. */
  readonly id: string;
  readonly generator: (typeof GENERATOR_VERSIONS)[number];
}

/** The code in links and results, such as `occur.safe-5-2-k3f9-v2`. Codes for the first generator do not name it. */
export const formatAssignment = ({
  kinds,
  servers,
  tasksPerKind,
  id,
  generator,
}: Assignment): string =>
  [kinds.join('.'), servers, tasksPerKind, id, ...(generator === 1 ? [] : [`v${generator}`])].join(
    '-',
  );

/** Parses an assignment code. Returns null if it is invalid or not in canonical form. */
export function parseAssignment(code: string): Assignment | null {
  const [kindNames = '', serverCount, taskCount, id = '', version = 'v1'] = code.split('-');
  const kinds = TASK_KINDS.filter((kind) => kindNames.split('.').includes(kind));
  const servers = SERVER_COUNTS.find((count) => `${count}` === serverCount);
  const tasksPerKind = TASKS_PER_KIND_OPTIONS.find((count) => `${count}` === taskCount);
  const generator = GENERATOR_VERSIONS.find((one) => `v${one}` === version);
  if (kinds.length === 0 || !servers || !tasksPerKind || !generator) return null;
  const assignment = { kinds, servers, tasksPerKind, id, generator };
  return /^[a-z\d]{4}$/.test(id) && formatAssignment(assignment) === code ? assignment : null;
}

/** Removes differences in case, spacing, Unicode form and invisible characters. */
export const normalizeName = (name: string): string =>
  name
    .normalize('NFKC')
    .replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '')
    .trim()
    .replaceAll(/\s+/g, ' ')
    .toLowerCase();
