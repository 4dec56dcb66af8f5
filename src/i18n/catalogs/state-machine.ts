import { enStateMachine, type StateMachineWords } from '../en/state-machine.js';
import type { Language } from '../languages.js';
import { zhStateMachine } from '../zh/state-machine.js';

/** The text of the state machine view, loaded with it. */
export const stateMachineWords: Readonly<Record<Language, StateMachineWords>> = {
  en: enStateMachine,
  zh: zhStateMachine,
};
