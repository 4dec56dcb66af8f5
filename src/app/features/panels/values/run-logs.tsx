import { lessonAidsOf } from '../../../diagrams/log/lesson-aids.js';
import { LogPanel } from '../../../diagrams/log/log-panel.js';
import { useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { LogsWithValues } from './lazy.js';

/** The logs of the open run, with their values if a lesson refers to them. It suspends while that part is loaded. */
export function RunLogs(): Markup {
  const hasValues = useAppState((state) => lessonAidsOf(state).hasValueColumn === true);
  return hasValues ? <LogsWithValues isTab={false} /> : <LogPanel />;
}
