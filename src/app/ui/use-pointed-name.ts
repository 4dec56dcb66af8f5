import {
  createContext,
  createElement,
  useContext,
  useState,
  type Dispatch,
  type ReactNode,
  type SetStateAction,
} from 'react';
import type { NodeId } from '../../core/raft/node.js';
import type { Markup } from './jsx/jsx-runtime.js';

/** An object of the run that a sentence names. `command` is the short form that a cell shows, such as `x=2`. */
export type ObjectName =
  | { readonly kind: 'server'; readonly id: NodeId }
  | { readonly kind: 'entry'; readonly command: string }
  | { readonly kind: 'term'; readonly term: number };

type PointedNameSetter = Dispatch<SetStateAction<ObjectName | null>>;

const NameContext = createContext<ObjectName | null>(null);
const SetterContext = createContext<PointedNameSetter>(() => {});

/** Without a provider, as in an exported picture, nothing can be pointed at. */
export function PointedNameProvider({ children }: { readonly children: ReactNode }): Markup {
  const [name, setName] = useState<ObjectName | null>(null);
  return createElement(
    SetterContext,
    { value: setName },
    createElement(NameContext, { value: name }, children),
  );
}

/** The name that the user points at, has tapped or has focused. */
export function usePointedName(): ObjectName | null {
  return useContext(NameContext);
}

export function useSetPointedName(): PointedNameSetter {
  return useContext(SetterContext);
}
