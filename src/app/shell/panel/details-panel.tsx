import { X } from 'lucide-react';
import { Suspense, useId } from 'react';
import { RolesSwitch } from '../../features/panels/roles/roles-switch.js';
import { StoryFilterMenu } from '../../features/panels/story/story-filter-menu.js';
import { PredictionModeSwitch } from '../../features/controls/predict/prediction-mode-switch.js';
import { PseudocodePanel } from '../../features/panels/rules/lazy.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { TabList } from '../../ui/tab-list.js';
import { InspectTab } from './inspect-tab.js';
import { PanelButton } from './panel-button.js';
import { StoryTab } from './story-tab.js';
import { useStoryFilter } from './use-story-filter.js';
import { VotesTab } from './votes-tab.js';

const TABS = ['story', 'inspect', 'votes', 'rules'] as const;

/** The tabbed panel below the logs. */
export function DetailsPanel({ canHide }: { readonly canHide: boolean }) {
  const { raftarium } = useApp();
  const id = useId();
  const words = useWords().tabs;
  const tab = useAppState((state) => state.tab);
  const { filter, isPicked, pick } = useStoryFilter();
  return (
    <div className="details-panel">
      <PanelButton controls={`${id}-body`} />
      <div className="panel-body" id={`${id}-body`}>
        <div className="panel-head">
          <TabList
            label={words.title}
            id={id}
            controls={`${id}-panel`}
            tabs={TABS.map((name) => [name, words[name]])}
            selected={tab}
            onSelect={(name) => raftarium.selectTab(name)}
          />
          {tab === 'story' && (
            <div className="story-controls">
              <Suspense>
                <StoryFilterMenu filter={filter} onChange={pick} />
              </Suspense>
              <PredictionModeSwitch />
            </div>
          )}
          {tab === 'votes' && (
            <div className="story-controls">
              <RolesSwitch />
            </div>
          )}
        </div>
        <section
          // The key resets the scroll position when the tab changes.
          key={tab}
          className="panel"
          role="tabpanel"
          id={`${id}-panel`}
          tabIndex={0}
          aria-labelledby={`${id}-${tab}`}
        >
          <Suspense>
            {tab === 'story' && <StoryTab filter={filter} isFilterPicked={isPicked} />}
            {tab === 'inspect' && <InspectTab />}
            {tab === 'votes' && <VotesTab />}
            {tab === 'rules' && <PseudocodePanel />}
          </Suspense>
        </section>
      </div>
      {canHide && (
        <button
          type="button"
          className="plain hide-controls"
          aria-label={words.hide}
          onClick={() => raftarium.hideControls()}
        >
          <X size="1.1em" aria-hidden="true" /> <span>{words.hide}</span>
        </button>
      )}
    </div>
  );
}
