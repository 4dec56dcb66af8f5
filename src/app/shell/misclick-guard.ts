import type { Raftarium } from '../store/store.js';

/** Time that a user needs to notice a change under the pointer. */
const NOTICED = 300;
/** Two taps within this time and distance are a double tap, in ms and px. Browsers count only clicks of a mouse. */
const DOUBLE = { time: 400, distance: 24 };
const CONTROL = 'button, a[href], summary';

/** A control as it was before the run changed the page. */
interface Seen {
  readonly element: HTMLElement;
  readonly name: string;
  readonly box: DOMRect;
}

/**
 * A playing run can move or rename a control just before the user clicks it. The click then goes to the control that
 * was there, or nowhere if that one is gone. The second half of a double click never goes to another control, such as
 * the "Restart S3" that replaces "Crash S3".
 */
export function keepSteady({ store }: Raftarium): void {
  let seen: readonly { readonly at: number; readonly controls: readonly Seen[] }[] = [];
  /** Changes that the user causes are expected, and are not recorded. */
  let isUser = false;
  let aimed: { readonly control: HTMLElement; readonly at: Seen | null } | null = null;
  let last = { control: null as HTMLElement | null, time: -Infinity, x: 0, y: 0 };

  store.subscribe((_, { playing }) => {
    if (!playing || isUser) return;
    const at = performance.now();
    seen = [...seen.filter((one) => at - one.at < NOTICED), { at, controls: controlsNow() }];
  });

  function expectChange(): void {
    isUser = true;
    seen = [];
    setTimeout(() => {
      isUser = false;
    });
  }

  /** The control that was in this place before the user could notice the change; null if it was this one. */
  function replacedBy(control: HTMLElement, x: number, y: number): Seen | null {
    const since = performance.now() - NOTICED;
    for (const { controls } of seen.filter(({ at }) => at >= since)) {
      const there = controls.filter(({ box }) => isIn(box, x, y));
      const wasThere = there.some((one) => one.element === control && isUnchanged(one));
      const before = there.at(-1);
      if (!wasThere && before !== undefined) return before;
    }
    return null;
  }

  function onDown({ target, clientX, clientY }: PointerEvent): void {
    const control = controlOf(target);
    const [box, name] = [control?.getBoundingClientRect(), control && nameOf(control)];
    const now = control && box && name !== null ? { element: control, name, box } : null;
    aimed = control && { control, at: replacedBy(control, clientX, clientY) ?? now };
  }

  function onClick(event: PointerEvent): void {
    const { target, detail, clientX: x, clientY: y, timeStamp: time } = event;
    const control = controlOf(target);
    // Keys and scripts activate a specific control, so they cannot miss.
    if (detail === 0 || control === null) {
      expectChange();
      return;
    }
    const isNear =
      time - last.time < DOUBLE.time && Math.hypot(x - last.x, y - last.y) < DOUBLE.distance;
    const isDouble = detail > 1 || (event.pointerType === 'touch' && isNear);
    const meant = aimed?.control === control ? aimed.at : null;
    const isOther = isDouble
      ? control !== last.control
      : meant !== null && (meant.element !== control || !isUnchanged(meant));
    if (!isDouble) last = { control, time, x, y };
    if (!isOther) {
      expectChange();
      return;
    }
    event.preventDefault();
    event.stopPropagation();
    if (!isDouble && meant !== null && isUnchanged(meant)) meant.element.click();
  }

  /** The user sees controls move while scrolling, so their old positions no longer count. */
  function forgetScrolled({ target }: Event): void {
    const isElsewhere = ({ element }: Seen) => target instanceof Node && !target.contains(element);
    seen = seen.map(({ at, controls }) => ({ at, controls: controls.filter(isElsewhere) }));
  }

  document.addEventListener('scroll', forgetScrolled, { capture: true, passive: true });
  document.addEventListener('pointerdown', onDown, { capture: true });
  document.addEventListener('click', onClick, { capture: true });
  document.addEventListener('keydown', expectChange, { capture: true });
}

const controlOf = (target: EventTarget | null) =>
  target instanceof Element ? target.closest<HTMLElement>(CONTROL) : null;

const nameOf = (control: HTMLElement) => control.ariaLabel ?? control.textContent;

const isUnchanged = ({ element, name }: Seen) => element.isConnected && nameOf(element) === name;

const isIn = ({ left, right, top, bottom }: DOMRect, x: number, y: number) =>
  x >= left && x < right && y >= top && y < bottom;

const controlsNow = (): readonly Seen[] =>
  [...document.querySelectorAll<HTMLElement>(CONTROL)]
    .filter((element) => element.checkVisibility({ visibilityProperty: true }))
    .map((element) => ({ element, name: nameOf(element), box: element.getBoundingClientRect() }));
