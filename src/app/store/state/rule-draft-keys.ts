import { EDITABLE_LINES, type LineEdits } from '../../../core/edits/editable-lines.js';
import {
  boundedStringValidator,
  optionalFieldsValidator,
} from '../../../core/history/json-validators.js';
import { checkboxDraftKey, type DraftKey } from './drafts.js';

/** Accepts any text for a rule, since it may be half typed. */
const validate = optionalFieldsValidator<Record<string, string>>(
  Object.fromEntries(
    Object.keys(EDITABLE_LINES).map((name) => [name, boundedStringValidator(Infinity)]),
  ),
);

/** The draft of the rules that the "Break it" screen shows instead of the run's rules. */
export const SHOWN_RULES_DRAFT_KEY: DraftKey<LineEdits> = { name: 'rules', validate };

/** True if Break it shows the rules instead of its cards. */
export const RULE_EDITOR_OPEN_DRAFT_KEY: DraftKey<boolean> = checkboxDraftKey('rules.open');

/** The rules as the user last typed them. They stay while Break it shows a known bug. */
export const TYPED_RULES_DRAFT_KEY: DraftKey<LineEdits> = { name: 'rules.typed', validate };
