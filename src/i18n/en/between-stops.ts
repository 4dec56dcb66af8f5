/** What the page says while a scenario plays from one stop to the next. */
export const enBetweenStops = {
  next: (stopName: string) => `Next: ${stopName}`,
  unnamed: 'Watch what happens next.',
  fastForward: 'Fast-forward',
};

export type BetweenStopsWords = typeof enBetweenStops;
