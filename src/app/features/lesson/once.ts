/** Handles a click, but not the second one of a double click, which was meant for an element that is gone. */
export const once =
  (act: () => void) =>
  ({ detail }: { readonly detail: number }) => {
    if (detail < 2) act();
  };
