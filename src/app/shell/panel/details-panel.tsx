import { X } from 'lucide-react';
import { Suspense, useId } from 'react';
import { RoleDiagram } from '../../features/panels/roles/lazy.js';
import { StoryFilterMenu } from '../../features/panels/story/story-filter-menu.js';
import { PseudocodePanel } from '../../features/panels/rules/lazy.js';
import { useActivePanelToolName, useApp, useAppState, useWords } from '../../ui/app-context.js';
import { lazyComponent } from '../../ui/lazy-component.js';
import { TabList } from '../../ui/tab-list.js';
import { InspectTab } from './inspect-tab.js';
import { PanelButton } from './panel-button.js';
import { StoryTab } from './story-tab.js';
import { useIsPanelDisplayed } from './use-is-panel-displayed.js';
import { useStoryFilter } from './use-story-filter.js';
import { useTabNames } from './use-tab-names.js';

const VoteTable = lazyComponent(
  async () => (await import('../../diagrams/log/vote-table.js')).VoteTable,
);

const TABS = ['story', 'inspect', 'votes', 'roles', 'rules'] as const;

/** The tabbed panel below the logs. */
export function DetailsPanel({ canHide }: { readonly canHide: boolean }) {
  const { raftarium } = useApp();
  const id = useId();
  const words = useWords().tabs;
  const names = useTabNames();
  const tool = useActivePanelToolName();
  const tab = useAppState((state) => state.tab);
  const { filter, isPicked, pick } = useStoryFilter();
  const [body, isDisplayed] = useIsPanelDisplayed();
  return (
    <div className="details-panel">
      <PanelButton controls={`${id}-body`} />
      <div className="panel-body" id={`${id}-body`} ref={body}>
        <div className="panel-head">
          <TabList
            label={words.title}
            id={id}
            controls={`${id}-panel`}
            tabs={TABS.map((name) => [name, names[name]])}
            selected={tab}
            onSelect={(name) => raftarium.selectTab(name)}
          />
          {tab === 'story' && tool === null && (
            <div className="story-controls">
              <Suspense>
                <StoryFilterMenu filter={filter} onChange={pick} />
              </Suspense>
            </div>
          )}
        </div>
        <section
          // The key resets the scroll position when the tab or the tool changes.
          key={tab === 'story' ? tool : tab}
          className="panel"
          role="tabpanel"
          id={`${id}-panel`}
          tabIndex={0}
          aria-labelledby={`${id}-${tab}`}
        >
          <Suspense>
            {tab === 'story' && (
              <StoryTab filter={filter} isFilterPicked={isPicked} hasRows={isDisplayed} />
            )}
            {tab === 'inspect' && <InspectTab />}
            {tab === 'votes' && <VoteTable />}
            {tab === 'roles' && <RoleDiagram />}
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
