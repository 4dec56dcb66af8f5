/** Controls that jump through a run. */
export const enPlayback = {
  none: 'There are none in this run so far.',
  start: 'To the start',
  end: 'To the end of this branch',
  ends: 'Start, end',
  below: 'More below',
  whole: 'Whole run',
  skipQuiet: 'Skip quiet periods: time runs faster when no messages are in flight',
  everyEvent: 'Stop at every event, heartbeats included',
  election: { name: 'Election', previous: 'Previous election', next: 'Next election' },
  commit: { name: 'Commit', previous: 'Previous commit', next: 'Next commit' },
  action: { name: 'Your action', previous: 'Your previous action', next: 'Your next action' },
};

export type PlaybackWords = typeof enPlayback;
