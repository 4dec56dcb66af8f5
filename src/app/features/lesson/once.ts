/** Wraps a click handler. The second click of a double click was meant for an element that is gone. */
export const once =
  (act: () => void) =>
  ({ detail }: { readonly detail: number }) => {
    if (detail < 2) act();
  };
