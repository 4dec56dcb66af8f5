/*
 * Replaces the page with a notice if the browser is too old. Use only ES5 syntax and old DOM methods here, because the
 * build cannot compile to ES5.
 */

if (!isBrowserSupported()) {
  document.body.removeChild(document.getElementById('root')!);
  document.getElementById('old-browser')!.removeAttribute('hidden');
  document.body.style.padding = '1em';
}

/** Checks for popovers and subgrids, which are the newest features that the page needs. */
function isBrowserSupported(): boolean {
  try {
    // Throws if the selector is unknown.
    document.querySelector(':popover-open');
    return CSS.supports('grid-template-columns', 'subgrid');
  } catch (error) {
    console.info(error);
    return false;
  }
}
