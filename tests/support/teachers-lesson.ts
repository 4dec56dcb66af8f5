/** A run of five servers. At 425 ms, a client of S3 has long been refused, and a heartbeat is in flight. */
export const TEACHERS_RUN = {
  raftarium: 17,
  title: 'Week 4',
  seed: 1,
  cluster: { nodes: 5, settings: { latency: [10, 10] } },
  agenda: [
    { at: 0, do: 'time-out', node: 'S1' },
    { at: 100, do: 'request', command: 'SET x = 1' },
    { at: 150, do: 'kill', node: 'S3' },
    { at: 160, do: 'request', to: 'S3', command: 'SET y = 2' },
  ],
  from: 425,
};

/** Returns a lesson with one question about that run. */
export const teachersLesson = (step: object) => ({
  ...TEACHERS_RUN,
  steps: [
    {
      about: { servers: ['S1', 'S3'] },
      ask: 'Why?',
      answers: [{ say: 'One', right: true }, { say: 'Two' }],
      ...step,
    },
  ],
});

const TEXT_FIELDS = new Set(['title', 'say', 'ask', 'seen', 'reply', 'en', 'zh']);

/** Replaces every text of a lesson file with nonsense of the same length. */
export const withNonsenseTexts = (file: unknown): unknown =>
  JSON.parse(JSON.stringify(file), (key, value: unknown) =>
    TEXT_FIELDS.has(key) && typeof value === 'string' ? value.replaceAll(/\S/g, 'u') : value,
  );
