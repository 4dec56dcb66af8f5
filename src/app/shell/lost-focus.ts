const FIELDS = 'input:enabled, select:enabled, textarea:enabled';

/** Named parts of the page, which a screen reader announces. */
const REGION = 'section[aria-label], form[aria-label], dialog, [role="tabpanel"], main';

/** The region around a focused control, and the control's index among the fields there. */
interface Place {
  readonly part: HTMLElement;
  readonly field: number;
}

/**
 * If the focused control disappears or becomes disabled, moves the focus to its region instead of the start of the
 * page. Only a field passes the focus to its replacement, because another button would do something else on the next
 * key press. Focus from a mouse click is not tracked.
 */
export function keepFocus(): void {
  let around: readonly Place[] = [];
  // Delayed, since nothing has the focus while it moves from one field to the next.
  const changes = new MutationObserver(() => setTimeout(bringBack));

  function bringBack(): void {
    const { activeElement } = document;
    if (activeElement !== document.body && activeElement?.matches(':disabled') !== true) return;
    const here = around.find(({ part }) => part.isConnected);
    if (here === undefined) return;
    const field = fieldsIn(here.part)[here.field];
    if (field === undefined && !here.part.hasAttribute('tabindex')) here.part.tabIndex = -1;
    (field ?? here.part).focus({ preventScroll: true });
  }

  /** After the user leaves a control, there is nothing to restore. */
  function forget(): void {
    around = [];
    changes.disconnect();
  }

  document.addEventListener('focusin', ({ target }) => {
    forget();
    if (!(target instanceof Element) || !target.matches(':focus-visible')) return;
    around = placesOf(target);
    changes.observe(document.body, {
      subtree: true,
      childList: true,
      attributeFilter: ['disabled'],
    });
  });
  document.addEventListener('focusout', ({ target, relatedTarget }) => {
    if (relatedTarget !== null || !(target instanceof Element)) return;
    // If the control still exists afterwards, the user left it, for example with Escape.
    queueMicrotask(() => {
      if (target.isConnected) forget();
    });
  });
  document.addEventListener('pointerdown', forget);
}

/** Moves the focus from a field to the part of the page around it, where keys are shortcuts again. */
export function leaveField(field: HTMLElement): void {
  const part = field.closest<HTMLElement>(REGION);
  field.blur();
  if (part?.hasAttribute('tabindex') === false) part.tabIndex = -1;
  part?.focus({ preventScroll: true });
}

/** The regions around a control, the nearest first. */
function placesOf(target: Element): readonly Place[] {
  const part = target.parentElement?.closest<HTMLElement>(REGION);
  if (part == null) return [];
  return [{ part, field: fieldsIn(part).indexOf(target as HTMLElement) }, ...placesOf(part)];
}

function fieldsIn(part: Element): readonly HTMLElement[] {
  return [...part.querySelectorAll<HTMLElement>(FIELDS)].filter((control) =>
    control.checkVisibility({ visibilityProperty: true }),
  );
}
