import type { Moment } from '../../core/history/moment.js';
import type { Violation } from '../../core/safety/safety.js';

/** The violation of this moment, either about logs or about an election. */
export function violationAt({ safety, world }: Moment, ofLogs: boolean): Violation | undefined {
  return safety.violations.find(
    ({ at, index }) => at === world.time && (index !== null) === ofLogs,
  );
}
