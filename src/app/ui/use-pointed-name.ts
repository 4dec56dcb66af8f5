import {
  createContext,
  createElement,
  useContext,
  useEffect,
  useState,
  type DOMAttributes,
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

/**
 * Something to highlight when the user points at its name. Inspect can also point at ranges of log indexes, and at a
 * leader's nextIndex or matchIndex under a follower's log. By hand points at messages.
 */
export type PointedName =
  | ObjectName
  | { readonly kind: 'message'; readonly exchange: number }
  | {
      readonly kind: 'indexes';
      readonly ids: readonly NodeId[];
      readonly from: number;
      readonly to: number;
    }
  | {
      readonly kind: 'nextIndex' | 'matchIndex';
      readonly leader: NodeId;
      readonly follower: NodeId;
    };

type PointedNameSetter = Dispatch<SetStateAction<PointedName | null>>;

const NameContext = createContext<PointedName | null>(null);
const SetterContext = createContext<PointedNameSetter>(() => {});

/**
 * Shares the name that the user points at. Without this provider, as in an exported picture, pointing has no effect.
 */
export function PointedNameProvider({ children }: { readonly children: ReactNode }): Markup {
  const [name, setName] = useState<PointedName | null>(null);
  return createElement(
    SetterContext,
    { value: setName },
    createElement(NameContext, { value: name }, children),
  );
}

/** The name that the user points at, has tapped or has focused. */
export function usePointedName(): PointedName | null {
  return useContext(NameContext);
}

/** Returns event handlers that highlight an object in the diagrams while the element is hovered or focused. */
export function useHighlightOnHoverProps(name: PointedName | null): DOMAttributes<HTMLElement> {
  const setPointedName = useContext(SetterContext);
  const [isPointed, setIsPointed] = useState(false);
  // Use an effect, so that the highlight is also cleared if the text changes under the pointer, which fires no mouse
  // event.
  useEffect(() => {
    if (!isPointed) return undefined;
    setPointedName(name);
    return () => setPointedName((pointed) => (pointed === name ? null : pointed));
  }, [isPointed, name, setPointedName]);
  // Use mouse events instead of pointer events, so that on a touch screen the highlight lasts until the next tap.
  return {
    // React reports no `mouseenter` if this element takes the place of one that was removed under the pointer.
    onMouseOver: () => setIsPointed(true),
    onMouseLeave: () => setIsPointed(false),
    onFocus: () => setIsPointed(true),
    onBlur: () => setIsPointed(false),
  };
}
