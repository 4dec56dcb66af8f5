import type { Moment } from '../../core/history/moment.js';
import type { SafetyViolation } from '../../core/safety/check-safety.js';

/** The violation of this moment, either about logs or about an election. */
export function findViolationAt(
  { safety, world }: Moment,
  isAboutLogs: boolean,
): SafetyViolation | undefined {
  return safety.violations.find(
    ({ at, index }) => at === world.time && (index !== null) === isAboutLogs,
  );
}
