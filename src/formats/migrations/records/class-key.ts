/** The key in local storage of the only class that the page once had. It holds a list of the items in the class's link. */
export const OLD_CLASS_KEY = 'raftarium.class';
