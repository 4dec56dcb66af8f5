/**
 * Recorded runs of real systems, each as the text of a file that anyone could open on the page. Loaded when someone
 * opens them.
 */
export const RECORDING_LOADERS = {
  'real-etcd': () => import('./recordings/real-etcd.json'),
} as const;

export type RecordingName = keyof typeof RECORDING_LOADERS;

export const RECORDING_NAMES = Object.keys(RECORDING_LOADERS) as RecordingName[];
