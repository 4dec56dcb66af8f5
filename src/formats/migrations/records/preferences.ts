/** Converts stored preferences to today's fields. The switch `everyEvent` has become one of the step sizes. */
export const upgradePreferences = (stored: Record<string, unknown>): Record<string, unknown> =>
  stored['everyEvent'] === true ? { stepSize: 'event', ...stored } : stored;
