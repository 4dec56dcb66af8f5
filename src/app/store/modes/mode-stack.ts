import type { AppState, StackedMode, SuspendedRun } from '../state/app-state.js';

type ModeStack = AppState['modeStack'];
type ModeName = StackedMode['mode'];

type StackedModeOf<Name extends ModeName> = Extract<StackedMode, { readonly mode: Name }>;

export const findMode = <Name extends ModeName>(
  stack: ModeStack,
  name: Name,
): StackedModeOf<Name> | undefined =>
  stack.find((entry): entry is StackedModeOf<Name> => entry.mode === name);

export const withoutModes = (stack: ModeStack, ...names: readonly ModeName[]): ModeStack =>
  stack.filter(({ mode }) => !names.includes(mode));

/** Pushes a mode onto the stack, and removes any earlier entry for the same mode. */
export const withMode = (stack: ModeStack, entry: StackedMode): ModeStack => [
  ...withoutModes(stack, entry.mode),
  entry,
];

/** True for the user's own run, also in presenter mode. */
export const isFreePlay = ({ modeStack }: Pick<AppState, 'modeStack'>): boolean =>
  modeStack.length === 0;

/** Returns the run that was suspended to open this one, or null if this is the user's own run. */
export const runToReturnTo = ({ modeStack }: Pick<AppState, 'modeStack'>): SuspendedRun | null =>
  modeStack.filter((entry) => entry.mode !== 'detour').find(({ returnTo }) => returnTo !== null)
    ?.returnTo ?? null;

/** The learner's question whose answer the run shows. */
export const questionAnsweredByRun = ({ modeStack }: AppState): AppState['openQuestion'] =>
  findMode(modeStack, 'demonstration')?.leftSheet.openQuestion ?? null;
