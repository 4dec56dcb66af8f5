import { Check, ChevronDown } from 'lucide-react';
import type { FactTopic } from '../../../../core/history/fact-traits.js';
import { filterOfScope, type StoryFilter } from '../../../../teaching/story/story-filter.js';
import { useNodeIds, useWords } from '../../../ui/app-context.js';
import { MenuButton } from '../../../ui/menu.js';
import { useScenarioStops } from '../../../ui/use-story-items.js';

const TOPICS: readonly FactTopic[] = ['elections', 'log', 'clients', 'faults'];

interface Props {
  readonly filter: StoryFilter;
  readonly onChange: (filter: StoryFilter) => void;
}

/**
 * The menu that filters the Story's rows. A server and a topic can be combined, and pressing an active filter clears
 * it.
 */
export function StoryFilterMenu({ filter, onChange }: Props) {
  const words = useWords().story;
  const ids = useNodeIds();
  const hasStops = useScenarioStops().length > 0;
  const { scope, node, topic } = filter;
  const narrowed = [node, topic && words.topics[topic]].filter((part) => part !== null).join(' · ');
  const name = narrowed === '' ? words.scopes[scope] : narrowed;
  return (
    <MenuButton
      label={words.filter}
      className="plain compact story-filter"
      buttonLabel={words.filterIs(name)}
      button={
        <>
          {name} <ChevronDown size="1em" />
        </>
      }
    >
      {(close) => {
        const pick = (next: StoryFilter) => () => {
          onChange(next);
          close();
        };
        return (
          <>
            {(['stops', 'main', 'all'] as const).slice(hasStops ? 0 : 1).map((one) => (
              <button
                key={one}
                type="button"
                className="menu-item"
                aria-current={words.scopes[one] === name}
                onClick={pick(filterOfScope(one))}
              >
                {words.scopes[one]} {words.scopes[one] === name && <Check size="1.1em" />}
              </button>
            ))}
            <hr />
            <div className="story-options row" role="group" aria-label={words.node}>
              {ids.map((id) => (
                <button
                  translate="no"
                  key={id}
                  type="button"
                  aria-pressed={id === node}
                  onClick={pick({ scope: 'all', node: id === node ? null : id, topic })}
                >
                  {id}
                </button>
              ))}
            </div>
            <div className="story-options row" role="group" aria-label={words.topic}>
              {TOPICS.map((one) => (
                <button
                  key={one}
                  type="button"
                  aria-pressed={one === topic}
                  onClick={pick({ scope: 'all', node, topic: one === topic ? null : one })}
                >
                  {words.topics[one]}
                </button>
              ))}
            </div>
          </>
        );
      }}
    </MenuButton>
  );
}
