import { enStateMachine, type StateMachineWords } from '../en/fold.js';
import type { Language } from '../languages.js';
import { zhStateMachine } from '../zh/fold.js';

/** Loaded with the state machine view. */
export const stateMachineWords: Readonly<Record<Language, StateMachineWords>> = {
  en: enStateMachine,
  zh: zhStateMachine,
};
