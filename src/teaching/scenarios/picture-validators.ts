import {
  enumValidator,
  listValidator,
  optionalFieldsValidator,
} from '../../core/history/json-validators.js';
import type { Validator } from '../../core/history/validation.js';
import { nodeIdsForSize } from '../../core/history/run-validators.js';
import {
  DIAGRAMS,
  ENTRY_DETAILS,
  MARKS,
  STOP_VIEWS,
  type PictureNeeds,
  type PictureStyle,
} from './picture-needs.js';

const STYLE_FIELDS = {
  view: enumValidator(STOP_VIEWS, 'picture-view'),
  entries: enumValidator(ENTRY_DETAILS, 'entry-detail'),
};

export const pictureStyleValidator: Validator<PictureStyle> = optionalFieldsValidator(STYLE_FIELDS);

/** Creates a validator for `picture`. `nodes` is the size of the run's largest cluster. */
export function pictureNeedsValidator(nodes: number): Validator<PictureNeeds> {
  const node = enumValidator(nodeIdsForSize(nodes), 'node');
  return optionalFieldsValidator({
    diagram: enumValidator(DIAGRAMS, 'diagram'),
    ...STYLE_FIELDS,
    messages: listValidator(nodes * nodes, optionalFieldsValidator({ from: node, to: node })),
    marks: listValidator(MARKS.length, enumValidator(MARKS, 'picture-mark')),
    clients: listValidator(nodes, node),
  });
}
