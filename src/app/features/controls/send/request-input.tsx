import { createContext, useContext, useState, type ReactNode } from 'react';
import type { NodeId } from '../../../../core/raft/node.js';
import type { READ_MODES } from '../../../../core/server/read-modes.js';

export type ReadMode = (typeof READ_MODES)[number];

interface RequestInput {
  readonly text: string;
  readonly lastSent?: string;
  readonly readMode?: ReadMode;
  /** The server that the user has chosen. It applies only while the request form shows the choice. */
  readonly to?: NodeId;
}

type InputState = readonly [RequestInput, (input: RequestInput) => void];

const InputContext = createContext<InputState | null>(null);

/** Lets the servers' menus send the request that was typed in the action row. */
export function RequestInputProvider({ children }: { readonly children: ReactNode }) {
  return <InputContext value={useState<RequestInput>({ text: '' })}>{children}</InputContext>;
}

export function useRequestInput(): InputState {
  const state = useContext(InputContext);
  if (state === null) throw new Error('RequestInputProvider is missing');
  return state;
}
