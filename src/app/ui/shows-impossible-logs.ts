/** Returns whether a slide has found that its logs cannot occur. */
export const showsImpossibleLogs = (): boolean =>
  document.querySelector('.log-slide[data-impossible]') !== null;
