/** Texts for what capabilities add to the log diagram. */
export const enLogAnnotations = {
  snapshot: 'snapshot',
  opens: (node: string, index: number, term: number) =>
    `${node}, snapshot up to index ${index}, term ${term}: show its values`,
  numbered: (command: string, client: string, sequence: number) =>
    `${command} (${client}, number ${sequence})`,
  skipped: (command: string) => `${command}, skipped as a duplicate`,
  joint: 'joint',
  sets: { old: 'old', new: 'new' },
  parts: { learner: 'learner', outsider: 'outside' },
};

export type LogAnnotationWords = typeof enLogAnnotations;
