/** The fields for timers and the network. */
export const enSettings = {
  heartbeat: 'Heartbeat interval',
  electionMin: 'Election timeout from',
  electionMax: 'to',
  latencyMin: 'Latency from',
  latencyMax: 'to',
  loss: 'Messages lost',
  ms: 'ms',
  percent: '%',
  timersNote: 'Timers already running do not change; new ones use these values.',
  latencyNote: 'Latency is one-way. Messages already in flight are not affected.',
  heartbeatTooSlow:
    'The heartbeat interval is not shorter than the minimum election timeout, so followers may start elections even if the leader is healthy.',
  limits: (min: number, max: number) => `${min} to ${max}`,
  reset: 'Restore the defaults',
};

export type SettingsWords = typeof enSettings;
