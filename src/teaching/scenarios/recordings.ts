/**
 * Recorded runs of real systems, each as the text of a file that anyone could open on the page. Loaded when someone
 * opens them.
 */
export const recordings = {
  'real-etcd': () => import('./recordings/real-etcd.json'),
} as const;

export type RecordingName = keyof typeof recordings;

export const recordingNames = Object.keys(recordings) as RecordingName[];
