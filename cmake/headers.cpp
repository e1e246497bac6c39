// Empty: a target needs a source, even one that exists only for the precompiled header that libraries share.
