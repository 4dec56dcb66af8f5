const CONTROL = 'button, a[href], summary, [role="button"]';

/** Returns a control's words. Send stays the same button when it suggests the next command, so code is left out. */
function labelOf(control: Element | null): string | null {
  const parts = [...(control?.childNodes ?? [])].filter(({ nodeName }) => nodeName !== 'CODE');
  return parts.map(({ textContent }) => textContent).join('') || (control?.ariaLabel ?? null);
}

/**
 * Returns a capturing listener that cancels the second click of a double click if the first one was on something else.
 * For example, "Start a new cluster" closes Setup, and leaves the button for the first lesson under the pointer.
 */
export function createDoubleClickGuard(): (click: MouseEvent) => void {
  let first: { readonly control: Element | null; readonly label: string | null } | null = null;
  return (click) => {
    if (!click.isTrusted) return;
    const control = (click.target as Element).closest(CONTROL);
    const label = labelOf(control);
    if (click.detail === 1) first = { control, label };
    // One element can serve as several buttons in turn, so its label counts too.
    const isReplacement = control !== null && (control !== first?.control || label !== first.label);
    if (click.detail !== 2 || !isReplacement) return;
    click.preventDefault();
    click.stopImmediatePropagation();
  };
}
