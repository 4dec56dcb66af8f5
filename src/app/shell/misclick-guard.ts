import type { Raftarium } from '../store/store.js';

/** Time that a user needs to notice a change under the pointer. */
const REACTION_TIME_MS = 300;
/** Two taps within this time and distance are a double tap, in ms and px. Browsers count only clicks of a mouse. */
const DOUBLE_TAP = { time: 400, distance: 24 };
const CONTROL_SELECTOR = 'button, a[href], summary';

/** A control as it was before the run changed the page. */
interface ControlSnapshot {
  readonly element: HTMLElement;
  readonly name: string;
  readonly box: DOMRect;
}

/**
 * A playing run can move or rename a control just before the user clicks it. The click then goes to the control that
 * was there, or nowhere if that one is gone. The second half of a double click never goes to another control, such as
 * the "Restart S3" that replaces "Crash S3".
 */
export function installMisclickGuard({ store }: Raftarium): void {
  let history: readonly { readonly at: number; readonly controls: readonly ControlSnapshot[] }[] =
    [];
  /** Changes that the user causes are expected, and are not recorded. */
  let isUserChange = false;
  let pressed: { readonly control: HTMLElement; readonly at: ControlSnapshot | null } | null = null;
  let lastClick = { control: null as HTMLElement | null, time: -Infinity, x: 0, y: 0 };

  store.subscribe((_, { playing }) => {
    if (!playing || isUserChange) return;
    const at = performance.now();
    history = [
      ...history.filter((snapshot) => at - snapshot.at < REACTION_TIME_MS),
      { at, controls: snapshotControls() },
    ];
  });

  function expectChange(): void {
    isUserChange = true;
    history = [];
    setTimeout(() => {
      isUserChange = false;
    });
  }

  /** The control that was in this place before the user could notice the change; null if it was this one. */
  function findReplacedControl(control: HTMLElement, x: number, y: number): ControlSnapshot | null {
    const since = performance.now() - REACTION_TIME_MS;
    for (const { controls } of history.filter(({ at }) => at >= since)) {
      const underPointer = controls.filter(({ box }) => containsPoint(box, x, y));
      const wasThere = underPointer.some(
        (snapshot) => snapshot.element === control && isUnchanged(snapshot),
      );
      const before = underPointer.at(-1);
      if (!wasThere && before !== undefined) return before;
    }
    return null;
  }

  function onPointerDown({ target, clientX, clientY }: PointerEvent): void {
    const control = controlOf(target);
    const [box, name] = [control?.getBoundingClientRect(), control && nameOf(control)];
    const current = control && box && name !== null ? { element: control, name, box } : null;
    pressed = control && { control, at: findReplacedControl(control, clientX, clientY) ?? current };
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
      time - lastClick.time < DOUBLE_TAP.time &&
      Math.hypot(x - lastClick.x, y - lastClick.y) < DOUBLE_TAP.distance;
    const isDouble = detail > 1 || (event.pointerType === 'touch' && isNear);
    const intended = pressed?.control === control ? pressed.at : null;
    const isMisclick = isDouble
      ? control !== lastClick.control
      : intended !== null && (intended.element !== control || !isUnchanged(intended));
    if (!isDouble) lastClick = { control, time, x, y };
    if (!isMisclick) {
      expectChange();
      return;
    }
    event.preventDefault();
    event.stopPropagation();
    if (!isDouble && intended !== null && isUnchanged(intended)) intended.element.click();
  }

  /** The user sees controls move while scrolling, so their old positions no longer count. */
  function forgetScrolled({ target }: Event): void {
    const isElsewhere = ({ element }: ControlSnapshot) =>
      target instanceof Node && !target.contains(element);
    history = history.map(({ at, controls }) => ({ at, controls: controls.filter(isElsewhere) }));
  }

  document.addEventListener('scroll', forgetScrolled, { capture: true, passive: true });
  document.addEventListener('pointerdown', onPointerDown, { capture: true });
  document.addEventListener('click', onClick, { capture: true });
  document.addEventListener('keydown', expectChange, { capture: true });
}

const controlOf = (target: EventTarget | null) =>
  target instanceof Element ? target.closest<HTMLElement>(CONTROL_SELECTOR) : null;

const nameOf = (control: HTMLElement) => control.ariaLabel ?? control.textContent;

const isUnchanged = ({ element, name }: ControlSnapshot) =>
  element.isConnected && nameOf(element) === name;

const containsPoint = ({ left, right, top, bottom }: DOMRect, x: number, y: number) =>
  x >= left && x < right && y >= top && y < bottom;

const snapshotControls = (): readonly ControlSnapshot[] =>
  [...document.querySelectorAll<HTMLElement>(CONTROL_SELECTOR)]
    .filter((element) => element.checkVisibility({ visibilityProperty: true }))
    .map((element) => ({ element, name: nameOf(element), box: element.getBoundingClientRect() }));
