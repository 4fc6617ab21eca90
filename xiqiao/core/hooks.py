"""Hooks, through which a package calls a later one that it may not import."""

from collections.abc import Callable


class Hook[**P, T]:
    """Function that one package declares and calls, and another implements in its `init_app`."""

    _function: Callable[P, T]

    def implement(self, function: Callable[P, T]) -> None:
        self._function = function

    def __call__(self, *args: P.args, **kwargs: P.kwargs) -> T:
        return self._function(*args, **kwargs)
