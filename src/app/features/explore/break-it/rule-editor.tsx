import { useId, type ReactNode } from 'react';
import { EDITABLE_LINES, type EditableLineName } from '../../../../core/edits/editable-lines.js';
import { capabilityWords } from '../../../../i18n/catalogs/capabilities.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { capitalizeName } from '../../../ui/formatting.js';
import { TabList } from '../../../ui/tab-list.js';
import { useBugLabWords } from '../../panels/violations/words.js';
import { RuleExpressionField } from './rule-expression-field.js';
import type { RuleDraft } from './rule-draft.js';
import {
  RULE_GROUPS,
  RULE_TOPICS,
  ruleTopicOfLines,
  type RuleGroup,
  type RuleTopic,
} from './rule-topics.js';

interface Props {
  readonly title: string;
  readonly draft: RuleDraft;
  readonly topic: RuleTopic;
  /** True if the verdict on the draft is already shown. */
  readonly isAnswered: boolean;
  readonly onChange: (draft: RuleDraft) => void;
  readonly onTopic: (topic: RuleTopic) => void;
  readonly onFindOut: () => void;
  /** Content that is displayed beside the title. */
  readonly children: ReactNode;
}

/** Shows the rules of one topic as editable fields. */
export function RuleEditor({
  title,
  draft,
  topic,
  onChange,
  onTopic,
  children,
  ...boxProps
}: Props) {
  const words = useBugLabWords();
  const capabilityNames = useLocalizedCatalog(capabilityWords).names;
  const id = useId();
  const titleOf = (group: RuleGroup) =>
    'situation' in group
      ? words.situations[group.situation]
      : capitalizeName(capabilityNames[group.capability]);
  const editedTopics = new Set(Object.keys(draft).map((line) => ruleTopicOfLines([line])));

  function setLine(line: EditableLineName, text: string): void {
    const { [line]: _, ...others } = draft;
    onChange(text === EDITABLE_LINES[line].text ? others : { ...draft, [line]: text });
  }

  return (
    <section className="rule-editor column" aria-labelledby={`${id}-title`}>
      <header className="row spread">
        <h2 className="section-title" id={`${id}-title`}>
          {title}
        </h2>
        {children}
      </header>
      <TabList
        label={words.topicList}
        id={id}
        controls={`${id}-rules`}
        tabs={RULE_TOPICS.map((name) => [
          name,
          editedTopics.has(name) ? `${words.topics[name]} •` : words.topics[name],
        ])}
        selected={topic}
        onSelect={onTopic}
      />
      <div
        className="rules scrolling"
        id={`${id}-rules`}
        role="tabpanel"
        aria-labelledby={`${id}-${topic}`}
      >
        {RULE_GROUPS.filter((group) => group.topic === topic).map((group) => (
          <div key={titleOf(group)} role="group" aria-label={titleOf(group)}>
            <h3 className="subheading">{titleOf(group)}</h3>
            {group.lines.map((line) => (
              <RuleExpressionField
                key={line}
                name={line}
                text={draft[line] ?? EDITABLE_LINES[line].text}
                isLastEdit={line === Object.keys(draft).at(-1)}
                onChange={(text) => setLine(line, text)}
                {...boxProps}
              />
            ))}
          </div>
        ))}
      </div>
    </section>
  );
}
