/** Takes the place of `jsx-runtime.ts` in the development server and in unit tests. */
import * as react from 'react/jsx-dev-runtime';
import { translatableProps, type ElementProps } from './translatable-props.js';

export { Fragment } from 'react/jsx-dev-runtime';

export const jsxDEV: typeof react.jsxDEV = (type, props, key, isStatic, ...rest) => {
  const changed = translatableProps(type, props as ElementProps);
  // React expects static children in an array, but texts may have been joined.
  return react.jsxDEV(type, changed, key, isStatic && Array.isArray(changed.children), ...rest);
};
