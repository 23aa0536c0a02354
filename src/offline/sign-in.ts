/** The query parameter of a navigation whose only purpose is to reach the host's login. */
export const signInParameter = 'lockstep-sign-in';

/** Whether a host could respond like this to an expired login. The request must have had `redirect: 'manual'`. */
export const asksToSignIn = ({ type, status }: Response): boolean =>
  type === 'opaqueredirect' || status === 401 || status === 403;
