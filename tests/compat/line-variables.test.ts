import { expect, it } from 'vitest';
import {
  variablesOfEditableLine,
  type EditableLineName,
} from '../../src/core/edits/editable-lines.js';
import { OLDEST_LINE_VARIABLES } from '../support/oldest-line-variables.js';

it.each(Object.entries(OLDEST_LINE_VARIABLES))('%s keeps the variables %s', (line, released) => {
  const names = variablesOfEditableLine(line as EditableLineName).map(([name]) => name);
  expect(names).toEqual(expect.arrayContaining(released.split(' ')));
});
