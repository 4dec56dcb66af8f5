import { useSyncExternalStore } from 'react';
import type { DraftKey } from '../store/state/drafts.js';
import { useApp } from './app-context.js';

/** Like `useState`, but the value outlasts the component and a reload. Undefined means that there is no draft. */
export function usePersistedDraft<Value>(
  key: DraftKey<Value>,
): readonly [Value | undefined, (value: Value | undefined) => void] {
  const { drafts } = useApp().raftarium;
  const read = (): Value | undefined => drafts.read(key);
  return [useSyncExternalStore(drafts.subscribe, read, read), (value) => drafts.write(key, value)];
}
