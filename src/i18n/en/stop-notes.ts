/** Texts that only the generated stops of a run use. */
export const enStopNotes = {
  timersSet: (servers: string) => `For this example, the timers of ${servers} are set.`,
  timers: (timers: string) => `The time left is ${timers}.`,
  timer: (node: string, ms: string) => `${ms} ms for ${node}`,
  /** Replacements for the headlines that address the user. */
  forReader: {
    'user-killed': '{nodes} {count|crashes|crash}.',
    'user-killed-leader': 'The leader, {nodes}, crashes.',
    'user-frozen': '{nodes} {count|freezes|freeze}.',
    'user-frozen-leader': 'The leader, {nodes}, freezes.',
    'user-restarted': '{nodes} {count|restarts|restart}.',
    'user-thawed': '{nodes} {count|resumes|resume}.',
    'user-cut-off': '{nodes} {count|is|are} cut off.',
    'user-cut-off-leader': 'The leader, {nodes}, is cut off.',
    'user-cut-off-with-leader': 'The leader, {leader}, is cut off with {nodes}.',
    'repeated-link-cut': '{count} {count|link is|links are} cut.',
    'repeated-link-healed': '{count} {count|link is|links are} healed.',
    'repeated-message-dropped': '{count} {count|message is|messages are} dropped.',
  },
};
