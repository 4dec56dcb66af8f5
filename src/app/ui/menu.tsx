import {
  Suspense,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type ReactNode,
  type ToggleEvent,
} from 'react';
import { useApp } from './app-context.js';
import { createResizeObserver } from './resize-observer.js';
import './menu.css';

/** The gap in px between a menu and its button or the edge of the window. */
const GAP = 6;

interface Props {
  /** The menu's accessible name. */
  readonly label: string;
  /** The content of the button. */
  readonly button: ReactNode;
  /** The button's accessible name, if its content has none. */
  readonly buttonLabel?: string;
  readonly className?: string;
  /** False if the run plays on under the menu, so that the user sees the effect of each choice. */
  readonly holdsClock?: boolean;
  /** Rendered only while the menu is open. */
  readonly children: (close: () => void) => ReactNode;
}

/** A button with a small menu beside it. Escape or a click elsewhere closes the menu. Normally, the run waits meanwhile. */
export function MenuButton({
  label,
  button,
  buttonLabel,
  className,
  holdsClock = true,
  children,
}: Props) {
  const id = useId();
  const anchor = useRef<HTMLButtonElement>(null);
  const [menu, setMenu] = useState<HTMLElement | null>(null);
  const [isOpen, setOpen] = useState(false);
  const { raftarium } = useApp();
  useEffect(
    () =>
      isOpen && holdsClock ? raftarium.holdClockForMenu(() => menu?.hidePopover()) : undefined,
    [isOpen, holdsClock, menu, raftarium],
  );
  useLayoutEffect(() => {
    const { current: opener } = anchor;
    if (!isOpen || menu === null || opener === null) return undefined;
    const observer = createResizeObserver(menu, () => placeMenu(menu, opener));
    observer.observe(menu);
    return () => observer.disconnect();
  }, [isOpen, menu]);
  function onBeforeToggle({ newState, target }: ToggleEvent): void {
    if (target !== menu) return;
    // Return the focus to the button now. The browser would try only later, when the focused menu item has already been
    // removed.
    if (menu.querySelector(':focus-visible') !== null) anchor.current?.focus();
    setOpen(newState === 'open');
  }
  /** A choice also closes the menu that this one was opened from. */
  const closeWithParent = () =>
    (menu?.parentElement?.closest<HTMLElement>('[popover]') ?? menu)?.hidePopover();
  return (
    <>
      <button
        type="button"
        ref={anchor}
        className={className}
        aria-label={buttonLabel}
        aria-expanded={isOpen}
        popoverTarget={id}
      >
        {button}
      </button>
      <div
        id={id}
        ref={setMenu}
        className="menu"
        popover="auto"
        role="group"
        aria-label={label}
        onBeforeToggle={onBeforeToggle}
      >
        <Suspense>{isOpen && children(closeWithParent)}</Suspense>
      </div>
    </>
  );
}

/** Positions a menu so that it opens towards the middle of the window, and stays inside it. */
function placeMenu(menu: HTMLElement, button: HTMLElement): void {
  const { clientWidth, clientHeight } = button.ownerDocument.documentElement;
  const { left, right, top, bottom } = button.getBoundingClientRect();
  const opensDown = top < clientHeight - bottom;
  const wanted = GAP + (opensDown ? Math.max(bottom, highestTopOf(menu)) : clientHeight - top);
  // A tall menu is moved over its button, and scrolls only if it still does not fit.
  const inset = `${Math.min(wanted, clientHeight - menu.offsetHeight - GAP)}px`;
  const x = left < clientWidth / 3 ? left : right - menu.offsetWidth;
  Object.assign(menu.style, {
    left: `${Math.max(GAP, Math.min(x, clientWidth - menu.offsetWidth - GAP))}px`,
    top: opensDown ? inset : 'auto',
    bottom: opensDown ? 'auto' : inset,
  });
}

/**
 * Returns the smallest y coordinate for a menu's top edge, which is normally 0. A wide menu would hide most of the
 * headline, so it starts below the headline if there is room.
 */
function highestTopOf(menu: HTMLElement): number {
  const page = menu.ownerDocument;
  const headline = page
    .querySelector('main:not([inert]) > .headline-bar, .sheet header:has(h1)')
    ?.getBoundingClientRect();
  if (headline === undefined || menu.offsetWidth < headline.width / 2) return 0;
  const room = page.documentElement.clientHeight - headline.bottom - 2 * GAP;
  return menu.offsetHeight < room ? headline.bottom : 0;
}
