import type { SpaceTimeData } from '../../../teaching/explain/space-time-data.js';
import { describeLaneEvent, describeMessageFlight, useSpaceTimeWords } from './diagram-words.js';

/** The maximum length of a list. Only the newest items are read out. */
const MAX_ITEMS = 40;

/** The picture as text lists for screen readers. */
export function SpaceTimeScreenReaderLists({ traffic }: { readonly traffic: SpaceTimeData }) {
  const words = useSpaceTimeWords();
  const { events, messages, none } = words.spaceTime.lists;
  return (
    <div className="in-words">
      <h2>{events}</h2>
      {traffic.events.length === 0 ? (
        <p>{none}</p>
      ) : (
        <ul>
          {traffic.events.slice(-MAX_ITEMS).map((event, i) => (
            <li key={`${event.event} ${i}`}>{describeLaneEvent(event, words)}</li>
          ))}
        </ul>
      )}
      <h2>{messages}</h2>
      {traffic.flights.length === 0 ? (
        <p>{words.stage.noMessages}</p>
      ) : (
        <ul>
          {traffic.flights.slice(-MAX_ITEMS).map((flight) => (
            <li key={`${flight.exchange.id} ${flight.exchange.phase}`}>
              {describeMessageFlight(flight, words)}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
