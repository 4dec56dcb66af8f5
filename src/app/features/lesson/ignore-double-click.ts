/** Wraps a click handler. The second click of a double click was meant for an element that is gone. */
export const ignoreDoubleClick =
  (handler: () => void) =>
  ({ detail }: { readonly detail: number }) => {
    if (detail < 2) handler();
  };
