export type { CSSProperties } from 'react';

declare module 'react' {
  /** Custom properties that pass measured lengths to the style sheets. */
  interface CSSProperties {
    [property: `--${string}`]: string | number | undefined;
  }
}
