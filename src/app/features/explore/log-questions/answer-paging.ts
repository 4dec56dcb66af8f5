/**
 * The fraction of the viewport that a key press scrolls. It is below 1, so that a line that was cut off is fully
 * visible afterwards.
 */
const PAGE_SHARE = 0.8;

/** The shortest scroll that is worth a key press. A shorter one would only reveal a section's padding. */
const MIN_SCROLL_PX = 6;

/** Returns the top and bottom of the part of the sheet that its footer does not cover. */
function viewOf(sheet: Element): { readonly top: number; readonly bottom: number } {
  const { top, bottom } = sheet.getBoundingClientRect();
  const footer = sheet.querySelector('footer')?.getBoundingClientRect();
  return { top, bottom: Math.min(bottom, footer?.top ?? bottom) };
}

/** Returns how far to scroll down to show a section's heading, and as much of the section as fits. */
function distanceTo(section: Element, sheet: Element): number {
  const [box, view] = [section.getBoundingClientRect(), viewOf(sheet)];
  return Math.min(box.top - view.top, Math.max(0, box.bottom - view.bottom));
}

/** Scrolls to the start of an answer that has just been revealed. */
export function scrollToAnswer(section: Element): void {
  const sheet = section.closest('.sheet');
  sheet?.scrollBy({ top: distanceTo(section, sheet), behavior: 'instant' });
}

/**
 * Scrolls by a page through the revealed answers, and then to the next question. Returns false if there is nothing
 * more to show in that direction, so that the press can reveal or hide an answer.
 */
export function pageThroughAnswers(direction: 1 | -1): boolean {
  const sheet = document.querySelector('.sheet:has(.log-sheet, .log-slide)');
  if (sheet === null) return false;
  const view = viewOf(sheet);
  const page = PAGE_SHARE * (view.bottom - view.top);

  const scroll = (distance: number): boolean => {
    if (distance < MIN_SCROLL_PX) return false;
    const before = sheet.scrollTop;
    sheet.scrollBy({ top: direction * distance, behavior: 'instant' });
    return sheet.scrollTop !== before;
  };

  if (direction === -1) {
    const last = [...sheet.querySelectorAll('[data-answer="shown"]')].at(-1);
    return scroll(Math.min(page, last ? view.top - last.getBoundingClientRect().top : page));
  }
  for (const section of sheet.querySelectorAll('[data-answer]')) {
    if (section.matches('[data-answer="hidden"]')) return scroll(distanceTo(section, sheet));
    if (scroll(Math.min(page, section.getBoundingClientRect().bottom - view.bottom))) return true;
  }
  return false;
}
