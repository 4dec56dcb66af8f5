import { createContext, useContext } from 'react';
import { useRootFontSizePx } from '../../ui/use-root-font-size.js';

/** The factor by which a view enlarges its logs. The view also sets it as `--scale` in CSS. */
export const LogScaleContext = createContext(1);

/** Returns the text size of the logs, in px. */
export const useLogEm = (): number => useRootFontSizePx() * useContext(LogScaleContext);
