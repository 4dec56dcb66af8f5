import { createContext } from 'react';

/**
 * The share of the window's height that a headline may take before its last sentences move under Why?. With 0, it gets
 * only its region's usual height. With null, the whole text is always displayed, as a picture needs.
 */
export const ExtraShareContext = createContext<number | null>(null);

/** Tells the buttons in a headline that some of its sentences have moved under Why?. */
export const IsShortenedContext = createContext(false);
