/** Makes a click handler ignore the second click of a double click, which was aimed at an element that is now gone. */
export const ignoreDoubleClick =
  (handler: () => void) =>
  ({ detail }: { readonly detail: number }) => {
    if (detail < 2) handler();
  };
