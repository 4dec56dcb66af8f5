/** Returns whether "Ask about any logs" has found that its logs cannot occur. */
export const showsImpossibleLogs = (): boolean =>
  document.querySelector('.log-sheet[data-impossible]') !== null;
