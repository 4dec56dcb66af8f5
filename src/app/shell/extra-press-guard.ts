/*
 * Cancels an impatient click or Enter that would do something the user has not seen, because the first press changed
 * the page. For example, "Start a new cluster" closes Setup, and leaves the first lesson's button under the pointer.
 */
const CONTROL = 'button, a[href], summary, [role="button"]';

/** Presses that follow each other within this time, at one place, are one burst. Only its first may open a lesson. */
const BURST_GAP_MS = 1000;
const SAME_PLACE_PX = 16;

/** The time that it takes to see a new suggestion on Send. One that continues the last suggestion is no surprise. */
const READING_MS = { afterTyped: 1000, afterSuggested: 250 };

interface Press {
  readonly control: Element | null;
  readonly label: string | null;
  readonly sendsSuggestion: boolean;
  readonly click: MouseEvent;
}

/** Returns a control's words. Send stays the same button when it suggests the next command, so code is left out. */
function labelOf(control: Element | null): string | null {
  const parts = [...(control?.childNodes ?? [])].filter(({ nodeName }) => nodeName !== 'CODE');
  return parts.map(({ textContent }) => textContent).join('') || (control?.ariaLabel ?? null);
}

function pressOf(click: MouseEvent): Press {
  const control = (click.target as Element).closest(CONTROL);
  const sendsSuggestion = control?.hasAttribute('data-sends-suggestion') === true;
  return { control, label: labelOf(control), sendsSuggestion, click };
}

/** One element can serve as several buttons in turn, so its label counts too. */
const hitsReplacement = ({ control, label, click }: Press, first: Press): boolean =>
  click.detail > 1 && control !== null && (control !== first.control || label !== first.label);

function opensLessonInBurst({ control, click }: Press, { click: last }: Press): boolean {
  const areKeys = click.detail === 0 && last.detail === 0;
  const distance = Math.hypot(click.clientX - last.clientX, click.clientY - last.clientY);
  return (
    control?.closest('[data-opens-lesson]') != null &&
    click.timeStamp - last.timeStamp < BURST_GAP_MS &&
    (areKeys || distance <= SAME_PLACE_PX)
  );
}

const sendsUnseenCommand = (press: Press, sent: Press): boolean =>
  press.sendsSuggestion &&
  press.control === sent.control &&
  press.click.timeStamp - sent.click.timeStamp <
    READING_MS[sent.sendsSuggestion ? 'afterSuggested' : 'afterTyped'];

/** Adds the guard's listeners. They must capture, and come before any listener that acts on a click. */
export function installExtraPressGuard(view: Window, options: AddEventListenerOptions): void {
  let [last, lastAccepted]: readonly (Press | null)[] = [null, null];

  function checkClick(click: MouseEvent): void {
    if (!click.isTrusted) return;
    const press = pressOf(click);
    const isExtra =
      (last != null && opensLessonInBurst(press, last)) ||
      (lastAccepted != null &&
        (hitsReplacement(press, lastAccepted) || sendsUnseenCommand(press, lastAccepted)));
    last = press;
    if (!isExtra) {
      lastAccepted = press;
      return;
    }
    click.preventDefault();
    click.stopImmediatePropagation();
  }

  /** After typing or moving the focus, the next press is deliberate. */
  function forgetPresses(event: Event): void {
    if (!('key' in event && (event.key === 'Enter' || event.key === ' ')))
      [last, lastAccepted] = [null, null];
  }

  view.addEventListener('click', checkClick, options);
  for (const type of ['keydown', 'input']) view.addEventListener(type, forgetPresses, options);
}
