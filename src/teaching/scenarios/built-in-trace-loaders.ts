/**
 * Recorded runs of real systems, each as the text of a file that anyone could open on the page. Loaded when someone
 * opens them.
 */
export const BUILT_IN_TRACE_LOADERS = {
  'real-etcd': () => import('./recordings/real-etcd.json'),
} as const;

export type BuiltInTraceName = keyof typeof BUILT_IN_TRACE_LOADERS;

export const BUILT_IN_TRACE_NAMES = Object.keys(BUILT_IN_TRACE_LOADERS) as BuiltInTraceName[];
